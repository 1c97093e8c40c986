import assert from 'node:assert/strict';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { calls } from '../../src/etcd/client/calls.ts';
import { diagnose } from '../support/command-line.ts';

describe('A diagnosis', function () {
	this.timeout(60_000);
	let cluster: Cluster;

	before(async () => {
		cluster = await startCluster({ version: '3.6' });
		await cluster.etcdctl(['put', 'k', 'v']);
	});
	after(() => cluster.close());

	it('has only read-only calls', () => {
		const paths = [...Object.values(calls)].map(call =>
			typeof call === 'function' ? (call as (...args: unknown[]) => { path: string })(1, 'x').path : call.path,
		);
		assert.deepEqual([...new Set(paths)].sort(), [
			'/etcdserverpb.Auth/AuthStatus',
			'/etcdserverpb.Auth/Authenticate',
			'/etcdserverpb.Cluster/MemberList',
			'/etcdserverpb.KV/Range',
			'/etcdserverpb.Maintenance/Alarm',
			'/etcdserverpb.Maintenance/HashKV',
			'/etcdserverpb.Maintenance/Status',
		]);
		assert.deepEqual([...calls.alarms.request], [], 'alarms are requested with the action GET');
	});

	it('does not change the revision, hash, members, alarms, or leases', async () => {
		const state = async () =>
			Promise.all([
				cluster.etcdctl(['endpoint', 'hashkv'], { json: true }).then(text => text.replace(/"raft_term":\d+/g, '')),
				cluster.etcdctl(['member', 'list']),
				cluster.etcdctl(['alarm', 'list']),
				cluster.etcdctl(['lease', 'list']),
				cluster.revision(),
			]);
		const before = await state();
		await diagnose(['--endpoints', cluster.endpoints.join(), '--window', '1s', '--deep', '--discover']);
		assert.deepEqual(await state(), before);
	});

	it('does not crash etcd 3.4 members in a cluster with newer versions @integration', async () => {
		const mixed = await startCluster({ versions: ['3.4', '3.4', '3.5'] });
		try {
			await mixed.decided('3.4');
			const before = await mixed.revision();
			await diagnose(['--endpoints', mixed.endpoints.join(), '--window', '0', '--deep']);
			// After this write, everything that the diagnosis sent through Raft has been applied.
			await mixed.etcdctl(['put', 'k', 'v']);
			await mixed.decided('3.4');
			assert.deepEqual(
				mixed.members.map(member => member.running),
				[true, true, true],
			);
			assert.equal(Number(await mixed.revision()), Number(before) + 1);
		} finally {
			await mixed.close();
		}
	});
});
