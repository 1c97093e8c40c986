import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { messageOf } from '../../base/errors.ts';
import { isHttp } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Access } from '../../net/access.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { socketOf } from '../connection/connection.ts';

/** The URL for requests to an endpoint, and how to connect to it. */
export interface Target {
	readonly url: URL;
	readonly access: Access;
}

/**
 * A member can advertise any URL. An invalid one is an endpoint that does not respond; the others are checked. So is a Unix
 * socket that the user did not give: it is a file of another machine.
 */
export function targetOf(endpoint: string, access: Access): Target {
	if (isHttp(endpoint)) {
		return { url: new URL(endpoint), access };
	}
	const socket = access.sockets?.includes(endpoint) && socketOf(endpoint);
	if (socket) {
		// etcd's client expects the name of the file, without a port, in the certificate.
		const serverName = access.serverName ?? socket.path.replace(/^.*\//s, '').replace(/:\d*$/, '');
		const dial: Access['dial'] = (_host, _port, signal) => dialSocket(socket.path, signal);
		const url = new URL(socket.isTls ? 'https://localhost' : 'http://localhost');
		return { url, access: { ...access, serverName, dial, isTunnelSound: true } };
	}
	const refusal = new ProbeError('tcp', t('Quorum cannot connect to the URL {0}.', endpoint));
	return { url: new URL('http://unusable.invalid'), access: { ...access, dial: () => Promise.reject(refusal) } };
}

function dialSocket(path: string, signal: AbortSignal): Promise<Duplex> {
	return new Promise((resolve, reject) => {
		const socket = connect({ path }, () => resolve(socket));
		// Later, for the same reason as in `dialDirectly`.
		const destroy = () => setImmediate(() => socket.destroy());
		signal.addEventListener('abort', destroy, { once: true });
		socket.once('close', () => signal.removeEventListener('abort', destroy));
		socket.on('error', error =>
			reject(new ProbeError('tcp', t('The connection to the Unix socket failed: {0}', messageOf(error)))),
		);
	});
}
