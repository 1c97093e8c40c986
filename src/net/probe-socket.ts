import type { Duplex } from 'node:stream';
import { isIP } from 'node:net';
import { TLSSocket } from 'node:tls';
import { hostOf } from '../base/hosts.ts';
import { probeServerName } from '../model/connections/probe-lines.ts';
import { ProbeError } from './request-failure.ts';
import { openSocket, portOf, type Opened } from './socket.ts';
import { refusesCertificate } from './tls-alerts.ts';

/** `openSocket` for a test that etcd may reject. It asks for `probeServerName`, which etcd ignores, but logs with a rejection. */
export const openProbeSocket: typeof openSocket = async (url, access, context, protocol, signal) => {
	const open = (sentName?: string): Promise<Opened> => openSocket(url, access, context, protocol, signal, sentName);
	if (isIP(access.serverName ?? hostOf(url.href)) !== 0) {
		return open(probeServerName);
	}
	// A router before etcd can choose the server by its name. It usually listens on port 443.
	if (portOf(url) === 443) {
		return open();
	}
	try {
		const opened = await open(probeServerName);
		if (opened.handshake?.nameMismatch === undefined) {
			return opened;
		}
		opened.socket.destroy();
	} catch (error) {
		if (!mayBeUnknownName(error)) {
			throw error;
		}
	}
	return open();
};

/** With TLS 1.2, etcd rejects a client certificate within the handshake. */
function mayBeUnknownName(error: unknown): boolean {
	return (
		error instanceof ProbeError &&
		error.silence.stage === 'tls' &&
		!refusesCertificate(error.message) &&
		!/alert handshake failure/i.test(error.message)
	);
}

/** A client learns the signature algorithms of a server only from its request for a certificate. BoringSSL never lists them. */
export function hasAskedForCertificate(socket: Duplex): boolean {
	return socket instanceof TLSSocket && socket.getSharedSigalgs().length > 0;
}
