import assert from 'node:assert/strict';
import { pausesOf } from '../../src/etcd/analysis/pauses.ts';
import { PauseWatch } from '../../src/etcd/client/pause-watch.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { startTcpProxy } from '../support/tcp-proxy.ts';

describe('the watch for pauses', () => {
	let cluster: Cluster;

	before(async () => (cluster = await startCluster({ size: 1 })));
	after(() => cluster.close());

	/** Calls `disturb` after the first response, and ends after `count` responses. */
	async function watch(url: string, count: number, disturb = (): unknown => undefined) {
		const end = new AbortController();
		let responses = 0;
		const seen = await new PauseWatch(new URL('/quorum-ping', url), {}, end.signal).run(() => {
			if (++responses === 1) disturb();
			if (responses === count) end.abort();
		});
		return pausesOf(seen);
	}

	/** Blocks this process, as a busy machine does. */
	const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

	it('sees a pause of the member', async () => {
		const member = cluster.member(0);
		const { count } = await watch(member.clientUrl, 3, () => {
			member.pause();
			setTimeout(() => member.resume(), 2000);
		});
		assert.ok(count > 0);
	});

	it('does not count the time in which this process is paused', async () => {
		const member = cluster.member(0);
		const { longestMs } = await watch(member.clientUrl, 3, () => {
			// So that a request is under way.
			member.pause();
			setTimeout(() => {
				member.resume();
				block(3000);
			}, 200);
		});
		assert.ok(longestMs < 2000, `${longestMs} ms`);
	});

	it('does not take a slow path behind a proxy for pauses', async () => {
		const proxy = await startTcpProxy({ port: Number(new URL(cluster.member(0).clientUrl).port), delayMs: 600 });
		try {
			assert.equal((await watch(`http://127.0.0.1:${proxy.port}`, 2)).count, 0);
		} finally {
			await proxy.close();
		}
	});
});
