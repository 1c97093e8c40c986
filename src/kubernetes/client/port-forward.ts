import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Duplex } from 'node:stream';
import { wholeMessage } from '../../base/whole-message.ts';
import { t } from '../../base/localize.ts';
import type { Dial } from '../../net/access.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { ApiClient } from './api-client.ts';
import { apiCalls } from './calls.ts';
import { forwardSilence } from './stream-refusal.ts';
import { WebSocketClient } from './websocket.ts';

/** Channels of one forwarded port: data, and errors of the kubelet. The first message of each is the port number. */
const channels = { data: 0, error: 1 } as const;
const largestMessage = 32 * 1024;

/** Connects to a pod's port through the API server; ignores the requested host and port. Each call opens a connection. */
export function forwardTo(client: ApiClient, namespace: string, pod: string, port: number): Dial {
	return async (_host, _port, signal) => {
		try {
			const [socket, inner] = await socketPair();
			const stream = new ForwardedPort();
			stream.on('error', error => socket.destroy(error));
			inner.once('close', () => stream.destroy());
			await stream.open(client, namespace, pod, port, signal).catch((error: unknown) => {
				socket.destroy();
				throw error;
			});
			stream.pipe(inner).pipe(stream);
			return socket;
		} catch (error) {
			throw forwardSilence(error, `${namespace}/${pod}`, 'portforward');
		}
	};
}

/**
 * Two connected sockets of this process. Node.js 24 crashes if HTTP/2 uses TLS over a stream that is not a socket, and the
 * stream is closed. Other users cannot connect to the folder.
 */
async function socketPair(): Promise<[Socket, Socket]> {
	// In memory, because the disk can be full or read-only, as in a container.
	const folder = await mkdtemp('/dev/shm/quorum-').catch(() => mkdtemp(join(tmpdir(), 'quorum-')));
	const path = process.platform === 'win32' ? `\\\\.\\pipe\\${basename(folder)}` : join(folder, 'port');
	const server = createServer();
	try {
		await once(server.listen(path), 'listening');
		const socket = connect(path);
		// A server of sockets emits a socket.
		const [inner] = (await once(server, 'connection')) as [Socket];
		return [socket.on('error', () => undefined), inner.on('error', () => undefined)];
	} finally {
		server.close();
		await rm(folder, { recursive: true, force: true });
	}
}

class ForwardedPort extends Duplex {
	#socket: WebSocketClient | undefined;
	#announced = new Set<number>();
	#problem = '';
	#onDrain: (() => void) | undefined;

	async open(client: ApiClient, namespace: string, pod: string, port: number, signal: AbortSignal): Promise<void> {
		this.#socket = await WebSocketClient.open(
			client,
			apiCalls.portForward(namespace, pod, port),
			{ message: bytes => this.#take(bytes), end: problem => this.#finish(problem) },
			signal,
		);
		this.#socket.onDrain(() => {
			this.#onDrain?.();
			this.#onDrain = undefined;
		});
	}

	override _read(): void {
		// Frames are pushed as they arrive, because responses of etcd are small.
	}

	override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
		let isFree = true;
		for (let at = 0; at < chunk.length; at += largestMessage) {
			const part = chunk.subarray(at, at + largestMessage);
			isFree = this.#socket?.send(Buffer.concat([Buffer.from([channels.data]), part])) ?? true;
		}
		if (isFree) {
			done();
		} else {
			this.#onDrain = done;
		}
	}

	override _final(done: () => void): void {
		done();
	}

	override _destroy(error: Error | null, done: (error: Error | null) => void): void {
		this.#socket?.close();
		done(error);
	}

	#take(message: Buffer): void {
		const channel = message[0] ?? -1;
		// The first message of a channel contains only the port.
		if (!this.#announced.has(channel)) {
			this.#announced.add(channel);
			message = message.subarray(2);
		}
		const bytes = message.subarray(1);
		if (channel === channels.data && bytes.length > 0) {
			this.push(bytes);
		} else if (channel === channels.error) {
			this.#problem += bytes.toString('utf8');
		}
		if (this.#problem !== '') {
			const message = wholeMessage(this.#problem.trim());
			this.destroy(new ProbeError('tcp', t('The kubelet cannot connect to the port in the pod: {0}', message)));
		}
	}

	#finish(problem: string | undefined): void {
		if (problem === undefined) {
			this.push(null);
		} else if (!this.destroyed) {
			// An error of the tunnel says nothing about the member.
			this.destroy(
				new ProbeError('etcd', t('The connection through the API server was lost: {0}', problem), 'omitted'),
			);
		}
	}
}
