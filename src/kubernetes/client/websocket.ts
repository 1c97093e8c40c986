import type { Duplex } from 'node:stream';
import { t } from '../../base/localize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { ApiClient, StreamCall } from './api-client.ts';
import type { Receiver, Sender } from './ws.ts';

/** `end` is called once, last. */
export interface WebSocketListener {
	message(bytes: Buffer): void;
	/** `problem` is set if the connection did not close normally. */
	end(problem?: string): void;
}

/** The kubelet sends at most 32 KiB per frame. */
const largestMessage = 16 * 1024 * 1024;
const normalClosure = 1000;
/** A close frame without a code. */
const noStatus = 1005;

/**
 * Binary messages over a connection opened by `ApiClient`, with its proxies and certificates. The library `ws` only reads and
 * writes the frames: its own connections would use the proxy settings of VS Code.
 */
export class WebSocketClient {
	readonly #socket: Duplex;
	readonly #listener: WebSocketListener;
	readonly #sender: Sender;
	#isEnded = false;

	private constructor(socket: Duplex, listener: WebSocketListener, receiver: Receiver, sender: Sender) {
		this.#socket = socket;
		this.#listener = listener;
		this.#sender = sender;
		receiver
			.on('message', (message: Buffer) => !this.#isEnded && listener.message(message))
			.on('ping', (data: Buffer) => sender.pong(data, true))
			.on('conclude', (code: number, reason: Buffer) =>
				this.#end([normalClosure, noStatus].includes(code) ? undefined : `${code} ${String(reason)}`.trim()),
			)
			.on('error', () => this.#end(t('the server sent an invalid WebSocket frame')));
		socket.on('data', (chunk: Buffer) => receiver.write(chunk));
		socket.on('error', error => this.#end(error.message));
		socket.on('close', () => this.#end(t('the connection was lost')));
	}

	static async open(
		client: ApiClient,
		call: StreamCall,
		listener: WebSocketListener,
		signal: AbortSignal,
	): Promise<WebSocketClient> {
		const { Receiver, Sender } = await import('./ws.ts');
		const { socket, head, headers } = await client.upgrade(call, signal);
		if (headers['sec-websocket-protocol'] !== call.upgrade) {
			socket.destroy();
			throw new ProbeError('protocol', t('The API server does not support {0}.', call.upgrade ?? ''));
		}
		const receiver = new Receiver({ maxPayload: largestMessage });
		const opened = new WebSocketClient(socket, listener, receiver, new Sender(socket));
		const close = () => opened.close();
		signal.addEventListener('abort', close, { once: true });
		socket.once('close', () => signal.removeEventListener('abort', close));
		receiver.write(head);
		return opened;
	}

	/** Returns false if the caller should wait before sending more. */
	send(message: Buffer): boolean {
		this.#sender.send(message, { binary: true, fin: true, mask: true, compress: false });
		return !this.#socket.writableNeedDrain;
	}

	ping(): void {
		this.#sender.ping(Buffer.alloc(0), true);
	}

	onDrain(listener: () => void): void {
		this.#socket.on('drain', listener);
	}

	close(): void {
		if (!this.#isEnded) {
			this.#sender.close(normalClosure, '', true);
		}
		this.#end();
	}

	#end(problem?: string): void {
		if (this.#isEnded) {
			return;
		}
		this.#isEnded = true;
		this.#socket.on('error', () => undefined).end();
		this.#socket.destroy();
		this.#listener.end(problem);
	}
}
