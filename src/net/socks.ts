import type { Socket } from 'node:net';
import { SocksClient } from 'socks';
import { messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { ProbeError } from './request-failure.ts';

/** Asks the SOCKS5 proxy at the other end of `socket` for a tunnel. The proxy resolves the host name. */
export async function socksConnect(socket: Socket, url: URL, host: string, port: number): Promise<void> {
	try {
		await SocksClient.createConnection({
			command: 'connect',
			existing_socket: socket,
			destination: { host, port },
			proxy: {
				type: 5,
				host: url.hostname,
				port: Number(url.port),
				userId: decodeURIComponent(url.username),
				password: decodeURIComponent(url.password),
			},
		});
	} catch (error) {
		// The library's error has no code, and holds the password.
		throw explained(messageOf(error), url);
	}
}

function explained(message: string, { host }: URL): Error {
	if (message.includes('Authentication failed')) {
		return new ProbeError('tcp', t('Proxy {0} rejected the user name or password.', host));
	}
	if (message.includes('authentication type')) {
		return new ProbeError('tcp', t('Proxy {0} requires an authentication method that Quorum does not support.', host));
	}
	return new Error(message === 'Socket closed' ? t('it closed the connection') : message);
}
