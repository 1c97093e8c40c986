import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { etcdExecutor } from '../../../../../src/operations/run/etcd/executor.ts';

/** Every response has the cluster ID 1 and the member ID 2, and no alarm. */
const answer = Buffer.from([0, 0, 0, 0, 6, 0x0a, 0x04, 0x08, 0x01, 0x10, 0x02]);

describe('A condition of a plan', () => {
	/** A member that refuses the token of its first `refusals` calls. */
	async function withMember(
		refusals: number,
		check: (ask: (id: string) => Promise<{ holds: boolean }>) => Promise<void>,
	) {
		const server = createServer();
		server.on('stream', stream => {
			if (refusals-- > 0) {
				const refusal = { 'grpc-status': '16', 'grpc-message': 'etcdserver: invalid auth token' };
				stream.respond({ ':status': 200, ...refusal }, { endStream: true });
				return;
			}
			stream.respond({ ':status': 200 }, { waitForTrailers: true });
			stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
			stream.end(answer);
		});
		await once(server.listen(0, '127.0.0.1'), 'listening');
		// A server that listens has a port.
		const { port } = server.address() as AddressInfo;
		const deadline = AbortSignal.timeout(5000);
		const run = { deadline, timeoutMs: 5000, cancelled: new AbortController().signal, tell: () => undefined };
		const ask = (clusterId: string) =>
			etcdExecutor({}, clusterId).ask(
				{ kind: 'etcd', endpoints: [`http://127.0.0.1:${port}`], question: { name: 'no-alarm', alarm: 'NOSPACE' } },
				run,
			);
		try {
			await check(ask);
		} finally {
			server.close();
		}
	}

	it('is not checked on another cluster that now uses the endpoint', () =>
		withMember(0, async ask => {
			assert.equal((await ask('1')).holds, true);
			await assert.rejects(ask('f00'), /belongs to cluster 1, not f00/);
		}));

	it('waits a moment for a member that does not know the token yet', async () => {
		await withMember(2, async ask => assert.equal((await ask('1')).holds, true));
		await withMember(Infinity, ask => assert.rejects(ask('1'), /invalid auth token/));
	});
});
