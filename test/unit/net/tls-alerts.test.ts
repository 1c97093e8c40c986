import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { secureContextOf } from '../../../src/net/access.ts';
import { openSocket } from '../../../src/net/socket.ts';
import { tlsFailure } from '../../../src/net/ssh/tunnel-script.ts';

/** etcd cannot be made to send each alert, so a plain server replies with its bytes. */
async function readFailure(alert: number): Promise<string> {
	const server = createServer(socket => socket.once('data', () => socket.end(Buffer.of(21, 3, 3, 0, 2, 2, alert))));
	await once(server.listen(0, '127.0.0.1'), 'listening');
	const url = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
	const access = { skipVerify: true };
	try {
		await openSocket(url, access, secureContextOf(access), 'h2', AbortSignal.timeout(5000));
		return 'connected';
	} catch (error) {
		return String(error);
	} finally {
		server.close();
	}
}

describe('A TLS alert, on a direct connection and through ssh', () => {
	const alerts = [
		['bad certificate', 42, true],
		['unknown CA', 48, true],
		['decode error', 50, false],
		['illegal parameter', 47, false],
	] as const;
	for (const [words, code, isOfCertificate] of alerts) {
		it(`"${words}" is ${isOfCertificate ? '' : 'not '}blamed on the client certificate`, async () => {
			for (const message of [await readFailure(code), tlsFailure(`SSL3 alert read:fatal:${words}\n`)?.message ?? '']) {
				assert.match(message, new RegExp(words, 'i'));
				assert.equal(message.includes('client certificate'), isOfCertificate, message);
			}
		});
	}
});
