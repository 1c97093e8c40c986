import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

// A double for a load balancer without a backend.
describe('A port that closes each connection in plain text', () => {
	it('gets the advice to use https://', async () => {
		const server = createServer(socket => socket.once('data', () => socket.resetAndDestroy())).listen(0, '127.0.0.1');
		await once(server, 'listening');
		try {
			const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
			const args = ['diagnose', '--endpoints', url, '--window', '0', '--format', 'json'];
			const { verdicts } = JSON.parse((await runInProcess(args, makeTempDir('closed'))).stdout);
			const { findings } = verdicts.find(({ check }: { check: string }) => check === 'etcd/not-etcd');
			assert.match(findings[0].remedy, /^Use https:\/\/ in the endpoint/);
		} finally {
			server.close();
		}
	});
});
