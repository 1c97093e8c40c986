import { once } from 'node:events';
import { ClientRequest, type IncomingMessage } from 'node:http';
import { BlockList, connect as connectTcp, isIP, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { detailsOf } from '../base/node/errors.ts';
import { removed } from '../base/secrets.ts';
import { secureContextOf, type Access, type Dial } from './access.ts';
import { ProbeError } from './request-failure.ts';
import { systemAuthorities } from './system-trust.ts';

/** The proxy for a server: from the kubeconfig, else from the environment variables that kubectl reads. */
export function proxyFor(server: URL, named: string | undefined, env: NodeJS.ProcessEnv): string | undefined {
	if (named !== undefined) {
		return named;
	}
	const variable = server.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
	const proxy = env[variable] || env[variable.toLowerCase()];
	const exempt = env['NO_PROXY'] || env['no_proxy'] || '';
	return proxy === undefined || proxy === '' || isExempt(server, exempt) ? undefined : proxy;
}

/** `NO_PROXY` as in Go: names, domains, addresses, and CIDR ranges, separated by commas. Includes loopback. */
function isExempt({ hostname, port, protocol }: URL, exempt: string): boolean {
	const name = hostname.replace(/^\[|\]$/g, '').toLowerCase();
	if (name === 'localhost' || exempts('::1', name) || exempts('127.0.0.0/8', name)) {
		return true;
	}
	const dialled = port || (protocol === 'https:' ? '443' : '80');
	return exempt
		.split(',')
		.map(entry => entry.trim().toLowerCase())
		.filter(entry => entry !== '')
		.some(entry => {
			const [, host = entry, only = dialled] = /^([^:]+|\[.+\]):(\d+)$/.exec(entry) ?? [];
			return only === dialled && exempts(host.replace(/^\[|\]$/g, ''), name);
		});
}

/** `example.com` is that name and its subdomains; `.example.com` and `*.example.com` are only the subdomains. */
function exempts(entry: string, name: string): boolean {
	const [network = '', bits = isIP(entry) === 6 ? '128' : '32'] = entry.split('/');
	if (entry === '*') {
		return true;
	}
	if (isIP(name) !== 0) {
		return isIP(network) === isIP(name) && rangeOf(network, Number(bits || NaN)).check(name, familyOf(name));
	}
	return name === entry || name.endsWith(`.${entry.replace(/^\*?\./, '')}`);
}

function rangeOf(network: string, bits: number): BlockList {
	const range = new BlockList();
	const longest = isIP(network) === 6 ? 128 : 32;
	if (Number.isInteger(bits) && bits >= 0 && bits <= longest) {
		range.addSubnet(network, bits, familyOf(network));
	}
	return range;
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
	return isIP(address) === 6 ? 'ipv6' : 'ipv4';
}

/** Connects through a proxy: `http://`, `https://`, or `socks5://`. Like Go, uses the TLS settings of the server for it. */
export function dialThrough(proxy: string, server: Access = {}): Dial {
	const url = URL.parse(proxy.includes('://') ? proxy : `http://${proxy}`);
	// With /, ? or # in the password, a part of the login would be taken for the address.
	if (!url || `${url.pathname}${url.search}${url.hash}`.includes('@')) {
		throw new ExpectedError(
			t(
				'The URL of proxy {0} is invalid. Special characters in a password must be percent-encoded.',
				withoutUser(proxy),
			),
		);
	}
	if (!['http:', 'https:', 'socks5:', 'socks5h:'].includes(url.protocol)) {
		throw new ExpectedError(
			t('The protocol of proxy {0} is not supported. Use http, https or socks5.', withoutUser(proxy)),
		);
	}
	return async (host, port, signal) => {
		const handshake = url.protocol.startsWith('socks') ? (await import('./socks.ts')).socksConnect : httpConnect;
		const socket = await openProxy(url, server, signal);
		try {
			await handshake(socket, url, host, port);
			return socket;
		} catch (error) {
			socket.destroy();
			throw error instanceof ProbeError
				? error
				: new ProbeError('tcp', t('Proxy {0} did not connect: {1}', url.host, messageOf(error)));
		}
	};
}

/** Without an @, the login can be anywhere in the text, as in `host:port:user:password`. */
function withoutUser(proxy: string): string {
	const address = proxy.replace(/^(\w+:\/\/)?.*@/s, '$1');
	return /^(?:\w+:\/\/)?(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?\/?$/i.test(address) ? address : removed;
}

async function openProxy(url: URL, server: Access, signal: AbortSignal): Promise<Socket> {
	const port = Number(url.port) || { 'http:': 80, 'https:': 443 }[url.protocol] || 1080;
	const host = url.hostname.replace(/^\[|\]$/g, '');
	const isTls = url.protocol === 'https:';
	const socket = isTls
		? connectTls({ host, port, servername: isIP(host) === 0 ? host : '', ...tlsOfProxy(server) })
		: connectTcp({ host, port });
	// Later, for the same reason as in `dialDirectly`.
	const destroy = () => setImmediate(() => socket.destroy());
	signal.addEventListener('abort', destroy, { once: true });
	socket.on('error', destroy).once('close', () => signal.removeEventListener('abort', destroy));
	try {
		await once(socket, isTls ? 'secureConnect' : 'connect', { signal });
		return socket;
	} catch (error) {
		socket.destroy();
		const reason = signal.aborted ? t('The request timed out.') : messageOf(error);
		throw new ProbeError('tcp', t('Cannot reach proxy {0}: {1}', url.host, reason));
	}
}

/** Unlike Go, also trusts the CAs of the system: a proxy rarely has a certificate of the cluster. */
function tlsOfProxy(server: Access): ConnectionOptions {
	const ca = Buffer.from([server.ca?.toString() ?? '', ...systemAuthorities()].join('\n'));
	return {
		secureContext: secureContextOf(server.ca ? { ...server, ca } : server),
		rejectUnauthorized: !server.skipVerify,
	};
}

async function httpConnect(socket: Socket, url: URL, host: string, port: number): Promise<void> {
	const target = `${host.includes(':') ? `[${host}]` : host}:${port}`;
	const login = `${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`;
	// Not `request`: VS Code replaces it in its extension host with one that ignores our connection.
	const request = new ClientRequest({
		method: 'CONNECT',
		path: target,
		headers: { Host: target },
		maxHeaderSize: 65_536,
		createConnection: () => socket,
	});
	// Node.js would send `Connection: close`.
	request.removeHeader('Connection');
	if (url.username !== '') {
		request.setHeader('Proxy-Authorization', `Basic ${Buffer.from(login).toString('base64')}`);
	}
	const { httpVersion, statusCode, statusMessage } = await new Promise<IncomingMessage>((resolve, reject) => {
		request.on('connect', (response, _socket, rest) => {
			socket.unshift(rest);
			resolve(response);
		});
		request.on('error', error =>
			reject(detailsOf(error).code === 'ECONNRESET' ? new Error(t('it closed the connection')) : error),
		);
		request.end();
	});
	if (statusCode !== 200) {
		const status = `HTTP/${httpVersion} ${statusCode} ${statusMessage}`;
		throw new ProbeError('tcp', t('Proxy {0} refused the connection: {1}', url.host, status));
	}
}
