import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { demandReady } from '../../../../src/kubernetes/client/readiness.ts';

describe('A new connection to an API server', () => {
	for (const [status, isUsed] of [
		[200, true],
		[401, true],
		[403, false],
		[500, false],
	] as const) {
		it(`is ${isUsed ? 'used' : 'not used'} if /readyz returns ${status}`, async () => {
			const server = createServer((_, response) => response.writeHead(status, { 'content-length': 2 }).end('ok'));
			await once(server.listen(0, '127.0.0.1'), 'listening');
			// A server that listens on a port has this type of address.
			const { port } = server.address() as AddressInfo;
			const socket = connect(port, '127.0.0.1');
			try {
				const ready = demandReady({ socket }, new URL(`http://127.0.0.1:${port}`));
				await (isUsed ? ready : assert.rejects(ready, /The API server is not ready/));
			} finally {
				socket.destroy();
				server.close();
			}
		});
	}
});
