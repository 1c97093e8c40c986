import assert from 'node:assert/strict';
import { diagnose, idsOf } from '../support/command-line.ts';
import { startCluster } from '../support/etcd-cluster.ts';

describe('A diagnosis during an election', () => {
	it('waits for the new leader, and does not say that reads fail', async () => {
		const cluster = await startCluster({ version: '3.4', electionMs: 2000 });
		try {
			const endpoints = ['--endpoints', cluster.endpoints.join(), '--window', '0'];
			const { members } = (await diagnose(endpoints)).report;
			await cluster.member(members.findIndex(({ role }) => role === 'leader')).kill();
			const { report } = await diagnose([...endpoints, '--timeout', '20s']);
			assert.match(report.summary ?? '', /The cluster is up/);
			assert.ok(!idsOf(report).includes('etcd/quorum-lost'));
		} finally {
			await cluster.close();
		}
	});
});
