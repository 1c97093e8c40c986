import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { leaderScript } from '../../src/host/leader.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

describe('the script that asks a host whether its cluster has quorum', () => {
	let cluster: Cluster;
	beforeEach(async () => {
		cluster = await startCluster({ size: 1 });
		await cluster.addLearner();
	});
	afterEach(() => cluster?.close());

	const valueOf = async (index: number) =>
		(await run('sh', ['-c', `${leaderScript}echo "$value"`, 'sh', '', '', '', cluster.member(index).clientUrl])).trim();

	it('does not believe a learner that has lost all voters', async () => {
		assert.deepEqual([await valueOf(0), await valueOf(1)], ['1', 'learner']);
		await cluster.member(0).kill();
		const metrics = async () => (await cluster.member(1).get('/metrics'))?.body ?? '';
		while (/^etcd_network_active_peers.* 1$/m.test(await metrics())) await setTimeout(100);
		assert.match(await metrics(), /^etcd_server_has_leader 1$/m);
		assert.equal(await valueOf(1), '');
	});
});
