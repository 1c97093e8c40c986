import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { diagnoseCluster } from '../../src/app/diagnose.ts';
import { pollMembers } from '../../src/app/live-members.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { startCluster } from '../support/etcd-cluster.ts';

describe('The members of an open page', () => {
	it('report a new alarm and a lost leader, although they still respond', async () => {
		const cluster = await startCluster({ size: 2, quotaBytes: 100_000 });
		try {
			const { signal } = new AbortController();
			const connection = { name: '', endpoints: cluster.endpoints.slice(0, 1) };
			const options = { timeoutMs: 5000, windowMs: 0, deep: false, settings: defaultSettings, only: [] };
			const run = await diagnoseCluster(connection, {}, [], options, {
				signal,
				progress: () => undefined,
				bug: assert.ifError,
			});
			const changes = async () => (await pollMembers(connection, {}, run, 5000, signal)).changes;
			assert.deepEqual(await changes(), []);
			await assert.rejects(cluster.etcdctl(['put', 'large', 'x'.repeat(100_000)]), /space exceeded/);
			await cluster.member(1).kill();
			while (!(await cluster.member(0).get('/metrics'))?.body.includes('\netcd_server_has_leader 0'))
				await setTimeout(100);
			assert.deepEqual(await changes(), ['m0 has lost its leader.', 'The NOSPACE alarm is now active.']);
		} finally {
			await cluster.close();
		}
	});
});
