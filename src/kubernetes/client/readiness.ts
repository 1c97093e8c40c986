import type { Duplex } from 'node:stream';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { Opened } from '../../net/socket.ts';
import { apiCalls } from './calls.ts';

/**
 * Asks the API server at the other end of a new connection whether it is ready, like a load balancer does. Returns the
 * connection, or closes it and throws `ProbeError`. By default everybody may ask: an API server that denies it has mostly just
 * started, and does not know its roles yet. A server that requires a token is accepted.
 */
export async function demandReady(opened: Opened, { host, pathname }: URL): Promise<Opened> {
	const { socket } = opened;
	const { path } = apiCalls.page('/readyz');
	socket.write(`GET ${pathname.replace(/\/$/, '')}${path} HTTP/1.1\r\nHost: ${host}\r\nUser-Agent: quorum\r\n\r\n`);
	try {
		await readUntil(socket, lengthOfReady);
		return opened;
	} catch (error) {
		socket.destroy();
		throw error instanceof ProbeError
			? error
			: new ProbeError('tcp', t('The connection to the API server was lost: {0}', messageOf(error)));
	}
}

/** `undefined` until the head is complete. Throws if the server is not ready, or does not keep the connection. */
function lengthOfReady(bytes: Buffer): number | undefined {
	const start = lengthOfHead(bytes);
	if (start === undefined) {
		return undefined;
	}
	const head = bytes.toString('latin1', 0, start);
	if (/^HTTP\/1\.1 (?:5|403)/.test(head)) {
		throw new ProbeError('tcp', t('The API server is not ready.'));
	}
	const length = /^content-length: *(\d+)/im.exec(head)?.[1];
	if (length === undefined || /^connection: *close/im.test(head)) {
		throw new ProbeError('protocol', t('The API server does not keep connections.'));
	}
	return start + Number(length);
}

function lengthOfHead(bytes: Buffer): number | undefined {
	const end = bytes.indexOf('\r\n\r\n');
	return end === -1 ? undefined : end + 4;
}

/** Reads until the response is complete, as determined by `lengthOf`; later bytes stay unread. */
async function readUntil(socket: Duplex, lengthOf: (bytes: Buffer) => number | undefined): Promise<Buffer> {
	let bytes: Buffer = Buffer.alloc(0);
	while (bytes.length < 65_536) {
		const length = lengthOf(bytes);
		if (length !== undefined && bytes.length >= length) {
			socket.unshift(bytes.subarray(length));
			return bytes.subarray(0, length);
		}
		bytes = Buffer.concat([bytes, await nextChunk(socket)]);
	}
	throw new Error(t('its response is too long'));
}

function nextChunk(socket: Duplex): Promise<Buffer> {
	return new Promise((resolve, reject) => {
		const done = (act: () => void) => () => {
			socket.off('readable', onReadable).off('close', onClose);
			act();
		};
		const onReadable = () => {
			// A socket without an encoding returns buffers.
			const chunk = socket.read() as Buffer | null;
			if (chunk !== null) {
				done(() => resolve(chunk))();
			}
		};
		const onClose = done(() => reject(new Error(t('it closed the connection'))));
		socket.on('readable', onReadable).on('close', onClose);
		onReadable();
	});
}
