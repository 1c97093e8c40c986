import { connect as connectTcp, isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import {
	checkServerIdentity,
	connect as connectTls,
	type SecureContext,
	type PeerCertificate,
	type TLSSocket,
} from 'node:tls';
import { messageOf } from '../base/errors.ts';
import type { Handshake } from '../model/facts.ts';
import { t } from '../base/localize.ts';
import { hasExpired } from '../model/certificate-age.ts';
import { detailsOf, opensslReason } from '../base/node/errors.ts';
import type { Access } from './access.ts';
import { certificateOf, describeCertificate, parsePem } from './certificates.ts';
import { ProbeError } from './request-failure.ts';
import { describeAlert } from './tls-alerts.ts';

export interface Opened {
	readonly socket: Duplex;
	readonly handshake?: Handshake;
}

/**
 * Opens a connection stage by stage, so that an error names the stage that failed. Throws `ProbeError`.
 * `sentName` replaces the name that TLS sends, but not the one that the certificate must have.
 */
export async function openSocket(
	url: URL,
	access: Access,
	context: SecureContext | undefined,
	protocol: 'http/1.1' | 'h2',
	signal: AbortSignal,
	sentName?: string,
): Promise<Opened> {
	if (signal.aborted) {
		// A connection that nobody can end would keep the process alive.
		throw new ProbeError('deadline', t('The request timed out.'));
	}
	const host = url.hostname.replace(/^\[|\]$/g, '');
	if (context && access.dial && access.isTlsRemote) {
		return {
			socket: await access.dial(host, portOf(url), signal, { protocol, serverName: access.serverName ?? host }),
		};
	}
	const way = await (access.dial ?? dialDirectly)(host, portOf(url), signal);
	return context ? secure(way, host, access, context, protocol, sentName) : { socket: way };
}

export function dialDirectly(host: string, port: number, signal: AbortSignal): Promise<Duplex> {
	return dialObserved(host, port, signal, () => undefined);
}

/** Calls `onAddress` as soon as the address of the host is known. Until then, a timeout says nothing about TCP. */
export async function dialObserved(
	host: string,
	port: number,
	signal: AbortSignal,
	onAddress: () => void,
): Promise<Duplex> {
	const tcp = connectTcp({ host, port, noDelay: true }).once('lookup', error => error ?? onAddress());
	if (isIP(host) !== 0) {
		onAddress();
	}
	// Node.js crashes if a TLS socket is destroyed in the callback of its handshake, after its TCP socket.
	const destroy = () => setImmediate(() => tcp.destroy());
	const forget = () => signal.removeEventListener('abort', destroy);
	signal.addEventListener('abort', destroy, { once: true });
	try {
		await once(tcp, 'connect');
	} catch (error) {
		forget();
		tcp.destroy();
		throw silenceOfConnect(error, host);
	}
	// Removes the listener: the signal can outlive thousands of connections.
	return tcp.once('close', forget);
}

export function portOf(url: URL): number {
	return Number(url.port) || (url.protocol === 'https:' ? 443 : 80);
}

async function secure(
	way: Duplex,
	host: string,
	access: Access,
	secureContext: SecureContext,
	protocol: string,
	sentName: string | undefined,
): Promise<Opened> {
	const serverName = access.serverName ?? host;
	// The certificate is verified below, after it was read: the user must see a rejected one.
	const socket = connectTls({
		socket: way,
		secureContext,
		// Without this option, VS Code can add the CAs of the system to the context. Node.js ignores it.
		...(access.ca && { ca: access.ca }),
		rejectUnauthorized: false,
		checkServerIdentity: () => undefined,
		ALPNProtocols: [protocol],
		...(isIP(serverName) === 0 && { servername: serverName }),
		...(sentName !== undefined && { servername: sentName }),
	});
	way.on('error', error => socket.destroy(error));
	try {
		await once(socket, 'secureConnect');
	} catch (error) {
		socket.destroy();
		// A tunnel reports the reason for its end; TLS does not.
		throw error instanceof ProbeError ? error : silenceOfTls(error, access);
	}
	const handshake = handshakeOf(socket, serverName);
	if (access.skipVerify) {
		return { socket, handshake: { ...handshake, isUnverified: true } };
	}
	if ((handshake.untrusted ?? handshake.nameMismatch) !== undefined) {
		socket.destroy();
		throw Object.assign(refusal(handshake, access), { handshake });
	}
	return { socket, handshake };
}

function handshakeOf(socket: TLSSocket, serverName: string): Handshake {
	const nameMismatch = describeNameMismatch(serverName, socket.getPeerCertificate());
	return {
		protocol: socket.getProtocol() ?? '',
		serverName,
		chain: chainOf(socket),
		...(nameMismatch !== undefined && { nameMismatch }),
		// Typed as an Error by @types/node; at run time it is OpenSSL's code as a string.
		...(socket.authorized ? {} : { untrusted: String(socket.authorizationError) }),
	};
}

/** For an address, Node.js lists only the addresses of the certificate, which can be none. */
export function describeNameMismatch(serverName: string, certificate: PeerCertificate): string | undefined {
	const message = checkServerIdentity(serverName, certificate)?.message;
	return message?.endsWith(': ') ? message + (certificate.subjectaltname ?? t('it has no SAN')) : message;
}

function chainOf(socket: TLSSocket): Handshake['chain'] {
	const chain: Handshake['chain'][number][] = [];
	let x509 = socket.getPeerX509Certificate();
	while (x509 && chain.length < 8) {
		chain.push(certificateOf(x509));
		x509 = x509.issuerCertificate === x509 ? undefined : x509.issuerCertificate;
	}
	return chain;
}

function refusal({ untrusted, nameMismatch, chain: [leaf] }: Handshake, access: Access): ProbeError {
	const shown = leaf ? describeCertificate(leaf) : t('none');
	if (untrusted === 'CERT_HAS_EXPIRED') {
		// OpenSSL has this code for any certificate of the chain.
		return new ProbeError(
			'tls',
			hasExpired(leaf, Date.now())
				? t('The server certificate has expired: {0}.', shown)
				: t('The CA certificate of the server has expired. Server certificate: {0}.', shown),
		);
	}
	return new ProbeError(
		'tls',
		untrusted
			? t(
					'The server certificate is not trusted ({0}). Certificate: {1}. Trusted CAs: {2}.',
					untrusted,
					shown,
					trustedBy(access),
				)
			: t('The server certificate is not valid for this host name ({0}). Certificate: {1}.', nameMismatch ?? '', shown),
	);
}

function trustedBy(access: Access): string {
	const authorities = access.ca ? parsePem(access.ca).map(x509 => certificateOf(x509).subject) : [];
	const [first, ...more] = [...new Set(authorities)];
	if (first === undefined) {
		return t('the system CA certificates, because no CA file is set');
	}
	return more.length === 0 ? t('"{0}"', first) : t('"{0}" and {1} more', first, more.length);
}

export function silenceOfConnect(error: unknown, host: string): ProbeError {
	const { code, syscall } = detailsOf(error);
	// Since macOS 15, an app without this permission gets the error of a missing route.
	if (process.platform === 'darwin' && code === 'EHOSTUNREACH') {
		const message = t(
			'The TCP connection failed: {0}. macOS may block it: allow your editor or terminal in System Settings > Privacy & Security > Local Network.',
			messageOf(error) || code,
		);
		return new ProbeError('tcp', message);
	}
	return syscall === 'getaddrinfo'
		? new ProbeError('dns', t('Cannot resolve host name {0}: {1}', host, messageOf(error)))
		: new ProbeError('tcp', t('The TCP connection failed: {0}', messageOf(error) || detailsOf(error).code));
}

export function silenceOfTls(error: unknown, access: Access): ProbeError {
	const { code } = detailsOf(error);
	const text = opensslReason(error);
	if (/WRONG.VERSION.NUMBER|PACKET.LENGTH.TOO.LONG|UNEXPECTED.MESSAGE|http request/i.test(`${code} ${text}`)) {
		return new ProbeError('tls', t('The server does not use TLS on this port: use an http:// endpoint.'), 'no-tls');
	}
	if (/socket disconnected before secure/.test(text)) {
		return new ClosedHandshakeError(
			'tls',
			t(
				'The server closed the connection during the TLS handshake. Either it is a load balancer without a working server behind it, or it serves plain HTTP on this port.',
			),
		);
	}
	if (/key usage bit incorrect/.test(text)) {
		return new ProbeError(
			'tls',
			t(
				'Desktop VS Code refuses the server certificate because it lacks the key usage digitalSignature. kubectl and etcdctl accept it. Run Quorum on Node.js or in a remote window, or issue a certificate with this usage. ({0})',
				text,
			),
		);
	}
	const alert = describeAlert(text, Boolean(access.cert));
	if (alert !== undefined) {
		return new ProbeError('tls', alert);
	}
	if (/ALERT|ECONNRESET|EPIPE/.test(code) || /alert/i.test(text)) {
		return new ProbeError('tls', clientCertificateRefused(access, text));
	}
	return new ProbeError('tls', t('The TLS handshake failed: {0}', text));
}

function clientCertificateRefused(access: Access, text: string): string {
	if (!access.cert) {
		return t(
			'The server closed the TLS connection. It probably requires a client certificate, but none is set. ({0})',
			text,
		);
	}
	const [own] = ownCertificate(access.cert);
	if (!/alert/i.test(text)) {
		return t(
			'The server closed the TLS connection without an error. Either it rejects the client certificate {0}, or it does not serve HTTP/1.1 on this port.',
			own ?? '',
		);
	}
	return t('The server rejected the client certificate {0}. ({1})', own ?? '', text);
}

function ownCertificate(pem: Buffer): string[] {
	return parsePemOrNone(pem).map(describeCertificate);
}

function parsePemOrNone(pem: Buffer): Handshake['chain'] {
	try {
		return parsePem(pem).map(certificateOf);
	} catch {
		// The context was created from the same file, so only a detail of the message is missing.
		return [];
	}
}

function once(socket: Duplex, event: string): Promise<void> {
	return new Promise((resolve, reject) => {
		const settle = (act: () => void) => () => {
			socket.removeAllListeners('error').removeAllListeners('close');
			socket.on('error', () => undefined);
			act();
		};
		socket.once(event, settle(resolve));
		socket.once('error', error => settle(() => reject(error))());
		socket.once(
			'close',
			settle(() => reject(Object.assign(new Error('closed'), { code: 'ECONNRESET' }))),
		);
	});
}

/** The server closed the connection before it showed a certificate. */
export class ClosedHandshakeError extends ProbeError {}
