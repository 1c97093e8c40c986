import { connect, type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2';
import type { TLSSocket } from 'node:tls';
import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { ProbeError } from './request-failure.ts';
import type { Opened } from './socket.ts';
import { grpcCodes, GrpcError } from './grpc-codes.ts';

/** Handles a message; returns a promise if the sender must wait. */
export type Take<T> = (message: T) => Promise<unknown> | undefined;

/** Far larger than any expected answer, because no values are requested. */
const maxAnswerBytes = 1024 * 1024;
const prefixBytes = 5;
/** HTTP/2 flow-control window in bytes; the default of 64 KiB makes snapshots slow. */
const windowBytes = 8 * 1024 * 1024;

/**
 * Unary and streaming gRPC calls over one HTTP/2 connection. gRPC adds only a prefix of five bytes to each message and
 * the status in the trailers. Load balancing, retries and name resolution would distort a diagnosis.
 */
export class GrpcChannel {
	readonly #open: () => Promise<Opened>;
	readonly #authority: string;
	#session: Promise<ClientHttp2Session> | undefined;

	constructor(authority: string, open: () => Promise<Opened>) {
		this.#authority = authority;
		this.#open = open;
	}

	/** Throws `ProbeError` if it cannot connect, `GrpcError` for an error status, any other error if the connection fails. */
	async unary(path: string, request: Uint8Array, token: string | undefined, signal: AbortSignal): Promise<Buffer> {
		return messageIn(await answerOf(await this.#send(path, request, token, signal)));
	}

	/**
	 * A server-streaming call. `take` gets each message in order; its bytes are valid only until it returns. The server
	 * waits while the promise of `take` is pending. Throws the errors of `unary`, also midway, and those of `take`.
	 */
	async stream(
		path: string,
		request: Uint8Array,
		token: string | undefined,
		signal: AbortSignal,
		take: Take<Buffer>,
	): Promise<void> {
		return eachMessage(await this.#send(path, request, token, signal), take);
	}

	async #send(
		path: string,
		request: Uint8Array,
		token: string | undefined,
		signal: AbortSignal,
	): Promise<ClientHttp2Stream> {
		this.#session ??= this.#connect();
		const session = await this.#session;
		const stream = session.request(
			{
				':method': 'POST',
				':path': path,
				'content-type': 'application/grpc',
				te: 'trailers',
				...(token !== undefined && { token }),
			},
			{ signal },
		);
		stream.end(frameOf(request));
		return stream;
	}

	async close(): Promise<void> {
		const [settled] = await Promise.allSettled([this.#session]);
		if (settled.status === 'fulfilled') {
			settled.value?.destroy();
		}
	}

	async #connect(): Promise<ClientHttp2Session> {
		const { socket } = await this.#open();
		// Only a TLS socket has `alpnProtocol`; a plain one uses HTTP/2 directly.
		const { alpnProtocol } = socket as Partial<TLSSocket>;
		if (alpnProtocol !== undefined && alpnProtocol !== 'h2') {
			socket.destroy();
			throw new ProbeError('protocol', t('The server does not support HTTP/2, which gRPC requires.'));
		}
		const session = connect(this.#authority, {
			createConnection: () => socket,
			settings: { initialWindowSize: windowBytes },
		});
		session.once('connect', () => {
			// It can be destroyed before it is connected.
			if (!session.destroyed) {
				session.setLocalWindowSize(windowBytes);
			}
		});
		// Required listener: the error also ends every stream, whose caller handles it.
		session.on('error', () => undefined);
		const own = this.#session;
		const forget = () => {
			if (this.#session === own) {
				this.#session = undefined;
			}
		};
		session.once('goaway', forget).once('close', forget);
		return session;
	}
}

function frameOf(message: Uint8Array): Buffer {
	const frame = Buffer.alloc(prefixBytes + message.length);
	frame.writeUInt32BE(message.length, 1);
	frame.set(message, prefixBytes);
	return frame;
}

/** The message in a frame. Throws if the server sent none, several or a compressed one. */
function messageIn(frame: Buffer): Buffer {
	if (frame.length < prefixBytes || frame[0] !== 0 || frame.readUInt32BE(1) !== frame.length - prefixBytes) {
		throw new ProbeError('protocol', t('The response is not a valid gRPC message.'));
	}
	return frame.subarray(prefixBytes);
}

function answerOf(stream: ClientHttp2Stream): Promise<Buffer> {
	return new Promise((resolve, reject) => {
		const chunks: Buffer[] = [];
		let length = 0;
		let failure: Error | undefined;
		let trailers: Readonly<Record<string, unknown>> = {};
		stream.on('response', headers => {
			// A call that fails immediately has its status here, without a message.
			trailers = headers;
			failure = httpProblem(headers);
		});
		stream.on('trailers', sent => (trailers = sent));
		stream.on('data', (chunk: Buffer) => {
			length += chunk.length;
			chunks.push(chunk);
			if (length > maxAnswerBytes) {
				failure = new ProbeError('protocol', t('The response is larger than {0} MiB.', maxAnswerBytes / 1024 / 1024));
				stream.close();
			}
		});
		stream.on('error', error => (failure ??= error));
		stream.on('close', () => {
			const problem = failure ?? statusProblem(trailers);
			return problem ? reject(problem) : resolve(Buffer.concat(chunks));
		});
	});
}

/** Reads the messages of a stream. A snapshot has tens of thousands, so there is no promise or buffer for each one. */
function eachMessage(stream: ClientHttp2Stream, take: Take<Buffer>): Promise<void> {
	return new Promise((resolve, reject) => {
		const joiner = new FrameJoiner();
		let failure: unknown;
		let headers: Readonly<Record<string, unknown>> = {};
		const fail = (error: unknown) => {
			failure ??= error;
			stream.destroy();
		};
		const wait = (busy: Promise<unknown>) => {
			stream.pause();
			busy.then(() => stream.resume(), fail);
		};
		stream.on('response', sent => (headers = sent));
		stream.on('trailers', sent => (headers = { ...headers, ...sent }));
		stream.on('data', (chunk: Buffer) => {
			try {
				joiner.add(chunk, message => {
					const busy = failure === undefined ? take(message) : undefined;
					if (busy) {
						wait(busy);
					}
				});
			} catch (error) {
				fail(error);
			}
		});
		stream.on('error', fail);
		stream.on('close', () => {
			const problem = failure ?? httpProblem(headers) ?? statusProblem(headers) ?? joiner.problem();
			return problem === undefined ? resolve() : reject(problem);
		});
	});
}

/** Joins the chunks of frames in a reused buffer. */
class FrameJoiner {
	#bytes = Buffer.allocUnsafe(64 * 1024);
	#filled = 0;

	add(chunk: Buffer, take: (message: Buffer) => void): void {
		for (let at = 0; at < chunk.length;) {
			const end = frameEnd(this.#bytes.subarray(0, this.#filled));
			this.#makeRoom(end);
			const copied = chunk.copy(this.#bytes, this.#filled, at, at + end - this.#filled);
			at += copied;
			this.#filled += copied;
			const frame = this.#bytes.subarray(0, this.#filled);
			// An empty message consists only of the prefix.
			if (this.#filled >= prefixBytes && frameEnd(frame) === this.#filled) {
				this.#filled = 0;
				take(messageIn(frame));
			}
		}
	}

	problem(): ProbeError | undefined {
		return this.#filled > 0 ? new ProbeError('protocol', t('The stream ended in the middle of a message.')) : undefined;
	}

	#makeRoom(bytes: number): void {
		if (bytes > this.#bytes.length) {
			const larger = Buffer.allocUnsafe(bytes * 2);
			this.#bytes.copy(larger, 0, 0, this.#filled);
			this.#bytes = larger;
		}
	}
}

/** End of the first frame, or of its prefix if that is incomplete. */
function frameEnd(bytes: Buffer): number {
	if (bytes.length < prefixBytes) {
		return prefixBytes;
	}
	const end = prefixBytes + bytes.readUInt32BE(1);
	if (end > maxAnswerBytes) {
		throw new ProbeError('protocol', t('The response is larger than {0} MiB.', maxAnswerBytes / 1024 / 1024));
	}
	return end;
}

function httpProblem({ ':status': status }: Readonly<Record<string, unknown>>): ProbeError | undefined {
	const isAnswer = status === undefined || Number(status) === 200;
	return isAnswer ? undefined : new ProbeError('protocol', t('Not a gRPC response: HTTP {0}.', Number(status)));
}

function statusProblem(trailers: Readonly<Record<string, unknown>>): Error | undefined {
	const status = trailers['grpc-status'];
	if (status === undefined) {
		return new Error(t('the stream ended without a gRPC status'));
	}
	return Number(status) === grpcCodes.ok ? undefined : new GrpcError(Number(status), textOf(trailers['grpc-message']));
}

/** gRPC percent-encodes characters that are not plain ASCII. */
function textOf(message: unknown): string {
	const text = String(message ?? '');
	try {
		return wholeMessage(decodeURIComponent(text));
	} catch {
		// The text contains a percent sign and was not encoded.
		return wholeMessage(text);
	}
}
