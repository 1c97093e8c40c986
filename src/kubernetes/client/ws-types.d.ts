/** The published types describe only classes that open their own connections. */
declare module 'ws' {
	import type { Duplex, Writable } from 'node:stream';

	export class Receiver extends Writable {
		constructor(options: { readonly maxPayload: number });
	}

	export class Sender {
		constructor(socket: Duplex);
		send(
			message: Buffer,
			options: { readonly binary: true; readonly fin: true; readonly mask: true; readonly compress: false },
		): void;
		ping(data: Buffer, mask: true): void;
		pong(data: Buffer, mask: true): void;
		close(code: number, reason: string, mask: true): void;
	}
}
