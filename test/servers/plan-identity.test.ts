import assert from 'node:assert/strict';
import { readIdentity } from '../../src/operations/run/cluster-state.ts';
import { startCluster } from '../support/etcd-cluster.ts';

describe('the identity of the cluster of a plan', () => {
	it('is read from the other members if the first one is silent, and unknown if all are', async () => {
		const cluster = await startCluster({ size: 3 });
		try {
			await cluster.etcdctl(['put', 'a', 'b']);
			const revision = Number(await cluster.revision());
			const read = timeoutMs =>
				readIdentity({ name: '', endpoints: cluster.endpoints }, {}, timeoutMs, new AbortController().signal);
			cluster.member(0).pause();
			const identity = await read(3000);
			assert.deepEqual([identity.memberIds.length, identity.revision], [3, revision]);
			cluster.members.forEach(member => member.pause());
			await assert.rejects(read(200), /No member responded/);
		} finally {
			await cluster.close();
		}
	});
});
