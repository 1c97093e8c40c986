import { execFileSync } from 'node:child_process';
import { createPrivateKey, generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer as createPlainServer } from 'node:http';
import { createServer } from 'node:https';
import { connect, createServer as createTcpServer } from 'node:net';
import { join } from 'node:path';
import { makePki } from '../../support/pki.ts';

/** Names and addresses that lead to loopback in the network of the test. */
export const hosts = { names: ['api.corp.test', 'corp.test', '127.corp.test'], v4: '192.0.2.7', v6: '2001:db8::7' };

/** Writes the certificates and keys that the cases name. */
export async function makeFiles(dir) {
	const server = {
		dnsNames: ['localhost', 'kubernetes', ...hosts.names],
		ipAddresses: ['127.0.0.1', hosts.v4, hosts.v6],
	};
	const pki = await makePki(dir, { hasRoot: true, server, client: { commonName: 'alice' } });
	await pki.issue('expired', { notAfter: new Date(Date.now() - 3_600_000) });
	await makePki(join(dir, 'other'));
	await makePki(join(dir, 'system'));
	const key = createPrivateKey(readFileSync(pki.client.key));
	const curve = '-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n';
	writeFileSync(join(dir, 'sec1.key'), curve + key.export({ type: 'sec1', format: 'pem' }));
	writeFileSync(
		join(dir, 'locked.key'),
		key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'a' }),
	);
	writeFileSync(
		join(dir, 'both.pem'),
		Buffer.concat([pki.client.key, pki.client.cert].map(each => readFileSync(each))),
	);
	for (const [name, { privateKey }, type] of [
		['rsa', generateKeyPairSync('rsa', { modulusLength: 2048 }), 'pkcs1'],
		['rsa-1024', generateKeyPairSync('rsa', { modulusLength: 1024 }), 'pkcs8'],
		['ed25519', generateKeyPairSync('ed25519'), 'pkcs8'],
	]) {
		writeFileSync(join(dir, `${name}.key`), privateKey.export({ type, format: 'pem' }));
		const request = `req -x509 -key ${name}.key -subj /CN=${name} -CA ca.crt -CAkey ca.key -out ${name}.crt`;
		execFileSync('openssl', request.split(' '), { cwd: dir });
	}
}

/**
 * Starts doubles of API servers and proxies on fixed ports. A real API server does not show which credentials it got, or
 * the way that a request took. `onVersion` gets both for each request for the version.
 */
export async function startServers(dir, onVersion) {
	const read = name => readFileSync(join(dir, name));
	const tls = (name = 'server') => ({
		cert: Buffer.concat([read(`${name}.crt`), read('ca.crt')]),
		key: read(`${name}.key`),
		requestCert: true,
		rejectUnauthorized: false,
	});
	/** The proxy behind each local port. */
	const ways = new Map();
	const api = name => (request, response) => {
		const [, prefix, path] = /^(.*?)(\/(?:version|apis?|readyz)\b[^?]*)/.exec(request.url) ?? [];
		if (path === '/version') {
			const way = ways.get(request.socket.remotePort);
			onVersion(
				request.headers['user-agent'],
				[name + prefix, ...identityOf(request), ...(way ? [way] : [])].join(' '),
			);
		}
		const version = { major: '1', minor: '36', gitVersion: 'v1.36.0' };
		response.setHeader('content-type', 'application/json');
		response.end(JSON.stringify({ ...version, versions: ['v1'], groups: [], items: [] }));
	};
	const tunnel = (client, host, port, way, reply) => {
		const onward = connect(Number(port), host.replace(/^\[|\]$/g, ''), () => {
			ways.set(onward.localPort, way);
			client.write(reply);
			client.pipe(onward).pipe(client);
		});
		[client, onward].forEach(each => each.on('error', () => each.destroy()));
	};
	const proxy = (server, name) =>
		server.on('connect', ({ url, headers }, client) => {
			const login = headers['proxy-authorization'] ? `(${atob(headers['proxy-authorization'].slice(6))})` : '';
			const [, host, port] = /^(.*):(\d+)$/.exec(url);
			tunnel(client, host, port, `via ${name}${login}`, 'HTTP/1.1 200 OK\r\n\r\n');
		});
	const socks = createTcpServer(async client => {
		await once(client, 'data');
		client.write(Buffer.from([5, 0]));
		const [request] = await once(client, 'data');
		const reply = Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]);
		tunnel(client, '127.0.0.1', request.readUInt16BE(request.length - 2), 'via socks', reply);
	});
	const servers = {
		6443: createServer(tls(), api('A')),
		6444: createServer(tls(), api('B')),
		6445: createServer(tls('expired'), api('expired')),
		6446: createServer({ cert: read('system/server.crt'), key: read('system/server.key') }, api('public')),
		8001: createPlainServer(api('plain')),
		8080: createPlainServer(api('default')),
		3128: proxy(createPlainServer(), 'proxy'),
		3129: proxy(createServer(tls()), 'TLS proxy'),
		3130: proxy(createServer({ cert: read('other/server.crt'), key: read('other/server.key') }), 'company proxy'),
		1080: socks,
	};
	await Promise.all(Object.entries(servers).map(([port, server]) => once(server.listen(Number(port)), 'listening')));
	return { forgetWays: () => ways.clear() };
}

function identityOf({ headers, headersDistinct, socket }) {
	const [scheme, secret] = headers.authorization?.split(/ (.*)/) ?? [];
	const name = socket.getPeerCertificate?.().subject?.CN;
	const impersonated = Object.entries(headersDistinct)
		.filter(([key]) => key.startsWith('impersonate-'))
		.map(([key, values]) => `${decodeURIComponent(key.slice(12))}=${Buffer.from(values.join(), 'latin1')}`);
	const all = [
		...(name ? [`cert:${name}`] : []),
		...(scheme ? [scheme === 'Basic' ? `basic:${Buffer.from(secret, 'base64')}` : secret] : []),
	];
	return [...(all.length > 0 ? all : ['anonymous']), ...impersonated.sort()];
}
