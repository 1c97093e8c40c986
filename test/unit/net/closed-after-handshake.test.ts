import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { secureContextOf } from '../../../src/net/access.ts';
import { makeSelfSignedCertificate } from '../../../src/net/client-certificate.ts';
import { PageReader } from '../../../src/net/http.ts';
import { ProbeError } from '../../../src/net/request-failure.ts';
import { openSocket } from '../../../src/net/socket.ts';
import { makePki } from '../../support/pki.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('A connection that is closed after the handshake', () => {
	it('is not reported as a rejected client certificate', async () => {
		const dir = makeTempDir('closed');
		const pki = await makePki(dir);
		const [ca, cert, key] = [pki.ca.cert, pki.client.cert, pki.client.key].map(file => readFileSync(file));
		const server = createServer({ cert: readFileSync(pki.server.cert), key: readFileSync(pki.server.key) });
		server.on('secureConnection', socket => socket.once('data', () => socket.end()).on('error', () => undefined));
		await once(server.listen(0, '127.0.0.1'), 'listening');
		// A server that listens has a port.
		const { port } = server.address() as AddressInfo;
		const access = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
		const reader = new PageReader(new URL(`https://127.0.0.1:${port}`), access, secureContextOf(access));
		await assert.rejects(reader.get('/version', AbortSignal.timeout(5000)), error => {
			assert.ok(error instanceof ProbeError);
			assert.match(error.message, /without.*HTTP\/1\.1/);
			return true;
		});
		reader.close();
		server.close();
		removeTempDir(dir);
	});

	it('does not crash the process if the run ends at that moment', async () => {
		const server = createServer(await makeSelfSignedCertificate('localhost'), socket =>
			socket.on('error', () => undefined),
		);
		await once(server.listen(0, '127.0.0.1'), 'listening');
		const url = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
		const access = { skipVerify: true };
		for (let round = 0; round < 20; round++) {
			const run = new AbortController();
			const { socket } = await openSocket(url, access, secureContextOf(access), 'h2', run.signal);
			run.abort();
			socket.destroy();
			await once(socket, 'close');
			assert.equal(socket.closed, true);
		}
		server.close();
	});

	it('is reported as missing TLS for a plain HTTP request', async () => {
		const server = createServer();
		server.on('tlsClientError', () => undefined);
		await once(server.listen(0, '127.0.0.1'), 'listening');
		// A server that listens has a port.
		const { port } = server.address() as AddressInfo;
		const reader = new PageReader(new URL(`http://127.0.0.1:${port}`), {}, undefined);
		await assert.rejects(reader.get('/version', AbortSignal.timeout(5000)), /https:\/\//);
		reader.close();
		server.close();
	});
});
