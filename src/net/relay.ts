import { once } from 'node:events';
import type { AddressInfo, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { createServer } from 'node:tls';
import { makeSelfSignedCertificate } from './client-certificate.ts';

/** A port on 127.0.0.1. Both ends use the same certificate, and trust no other. */
export interface Relay {
	readonly port: number;
	readonly serverName: string;
	readonly cert: Buffer;
	readonly key: Buffer;
	/** Also ends all connections. */
	close(): void;
}

const serverName = 'localhost';
const handshakeTimeout = 10_000;

/**
 * Lets an HTTP/2 library that only accepts an address use our connections: each client is joined to a result of `connect`.
 * These carry the user's identity, and every local user can reach a port. So a client must prove that it has a key that
 * exists only in the memory of this process. If `connect` fails, the client is disconnected; the caller reports why.
 */
export async function openRelay(connect: () => Promise<Duplex>): Promise<Relay> {
	const { cert, key } = await makeSelfSignedCertificate(serverName);
	const server = createServer({
		cert,
		key,
		ca: cert,
		requestCert: true,
		rejectUnauthorized: true,
		minVersion: 'TLSv1.3',
		ALPNProtocols: ['h2'],
		handshakeTimeout,
		noDelay: true,
	});
	const sockets = new Set<Socket>();
	server.on('connection', (socket: Socket) => {
		sockets.add(socket.once('close', () => sockets.delete(socket)));
	});
	server.on('tlsClientError', (_, client) => client.destroy());
	server.on('secureConnection', client => {
		const disconnect = () => client.destroy();
		client.on('error', disconnect);
		connect().then(remote => join(client, remote), disconnect);
	});
	await once(server.listen(0, '127.0.0.1').unref(), 'listening');
	const close = (): void => {
		server.close();
		sockets.forEach(socket => socket.destroy());
	};
	// Only the address of a pipe is a string.
	return { port: (server.address() as AddressInfo).port, serverName, cert, key, close };
}

function join(client: Socket, remote: Duplex): void {
	if (client.destroyed || remote.destroyed) {
		client.destroy();
		remote.destroy();
		return;
	}
	client.once('close', () => remote.destroy());
	remote.on('error', () => client.destroy()).once('close', () => client.destroySoon());
	client.pipe(remote).pipe(client);
}
