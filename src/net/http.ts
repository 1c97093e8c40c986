import { ClientRequest, type Agent, type IncomingMessage } from 'node:http';
import type { SecureContext } from 'node:tls';
import { messageOf } from '../base/errors.ts';
import type { Handshake } from '../model/facts.ts';
import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { detailsOf } from '../base/node/errors.ts';
import { orAborted } from '../base/or-aborted.ts';
import type { Access } from './access.ts';
import { hasAskedForCertificate } from './probe-socket.ts';
import { ProbeError } from './request-failure.ts';
import { openSocket, silenceOfTls } from './socket.ts';
import { stagedAgent } from './staged-agent.ts';

export interface Page {
	readonly status: number;
	readonly body: string;
	readonly date: string | undefined;
	/** ID of the cluster, which the peer port of etcd reports. */
	readonly clusterId?: string;
	/** The header `Server`, which etcd does not send. */
	readonly server?: string;
	readonly tookMs: number;
	/** Time of the response in milliseconds since 1970. */
	readonly at: number;
}

/** Form fields to post, and the `Authorization` header. */
export interface Form {
	readonly fields: Readonly<Record<string, string>>;
	readonly authorization?: string;
}

/** Metrics of a large member have about 200 kB. */
const maxBodyBytes = 16 * 1024 * 1024;

/** Reads pages of one server over reused connections, which are opened stage by stage. */
export class PageReader {
	/** Set as soon as the server has sent its certificate. */
	handshake: Handshake | undefined;
	/** False also if the TLS library does not tell. */
	wasAskedForCertificate = false;
	readonly #agent: Agent;
	readonly #base: URL;
	readonly #access: Access;
	readonly #closed = new AbortController();

	constructor(base: URL, access: Access, context: SecureContext | undefined, connect = openSocket) {
		this.#base = base;
		this.#access = access;
		const open = async () => {
			const opened = await connect(base, access, context, 'http/1.1', this.#closed.signal);
			this.wasAskedForCertificate ||= hasAskedForCertificate(opened.socket);
			return opened;
		};
		// No limit: a page that waits for quorum must not delay others, and Node.js opens unused connections for queued requests.
		this.#agent = stagedAgent(open, Infinity, handshake => {
			this.handshake ??= handshake;
		});
	}

	/** Sends GET, or POST with `form`. Any status code is an answer. Throws `ProbeError` with the stage that failed. */
	async get(path: string, signal: AbortSignal, form?: Form): Promise<Page> {
		const started = performance.now();
		if (signal.aborted) {
			// Node.js 24 can crash if the socket of a request is destroyed while it is being opened.
			throw new ProbeError('deadline', t('The request timed out.'));
		}
		try {
			// A request ignores its signal until it has a socket, and a frozen server never ends the TLS handshake.
			const response = await orAborted(this.#request(path, signal, form), signal);
			const body = await readBody(response);
			const clusterId = response.headers['x-etcd-cluster-id'];
			return {
				status: response.statusCode ?? 0,
				body,
				date: response.headers.date,
				...(typeof clusterId === 'string' && { clusterId }),
				...(response.headers.server && { server: String(response.headers.server) }),
				tookMs: performance.now() - started,
				at: Date.now(),
			};
		} catch (error) {
			throw error instanceof ProbeError ? error : this.#silenceOf(error, signal);
		}
	}

	close(): void {
		this.#closed.abort();
		this.#agent.destroy();
	}

	#request(path: string, signal: AbortSignal, form?: Form): Promise<IncomingMessage> {
		const { hostname, port } = this.#base;
		const headers = {
			accept: '*/*',
			...(form && { 'content-type': 'application/x-www-form-urlencoded' }),
			...(form?.authorization !== undefined && { authorization: form.authorization }),
		};
		const method = form ? 'POST' : 'GET';
		return new Promise((resolve, reject) => {
			// Not `get`: VS Code replaces it in its extension host with one that uses proxies and ignores our agent.
			const request = new ClientRequest(
				{ agent: this.#agent, method, path, signal, host: hostname, port, headers },
				resolve,
			);
			request.on('error', reject).end(form && new URLSearchParams(form.fields).toString());
		});
	}

	#silenceOf(error: unknown, signal: AbortSignal): ProbeError {
		const { code } = detailsOf(error);
		if (code.startsWith('ERR_SSL') || (this.handshake && code === 'ECONNRESET')) {
			return silenceOfTls(error, this.#access);
		}
		if (code === 'ECONNRESET' && this.#base.protocol === 'http:') {
			return new ProbeError(
				'protocol',
				t(
					'The server closed the connection without a response. It requires TLS (https://), or it is a proxy that reaches no member.',
				),
				'may-need-tls',
			);
		}
		if (code === 'HPE_INVALID_CONSTANT') {
			return createOnlyGrpcError();
		}
		if (code === 'ABORT_ERR' || signal.aborted) {
			return new ProbeError('deadline', t('The request timed out.'));
		}
		return new ProbeError('protocol', t('The HTTP request failed: {0}', messageOf(error)));
	}
}

export function createOnlyGrpcError(): ProbeError {
	return new ProbeError(
		'protocol',
		forFrontEnd({
			commandLine: t(
				'This port does not serve HTTP/1.1. If --listen-client-http-urls is set, etcd serves HTTP/1.1 only on those URLs: give them with --metrics-endpoints, or as metricsEndpoints of the connection.',
			),
			editor: t(
				'This port does not serve HTTP/1.1. If --listen-client-http-urls is set, etcd serves HTTP/1.1 only on those URLs: set them as metricsEndpoints of the connection.',
			),
		}),
	);
}

async function readBody(response: IncomingMessage): Promise<string> {
	const chunks: Buffer[] = [];
	let length = 0;
	for await (const chunk of response as AsyncIterable<Buffer>) {
		length += chunk.length;
		if (length > maxBodyBytes) {
			response.destroy();
			throw new ProbeError('protocol', t('The response is larger than {0} MiB.', maxBodyBytes / 1024 / 1024));
		}
		chunks.push(chunk);
	}
	return Buffer.concat(chunks).toString('utf8');
}
