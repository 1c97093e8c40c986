import assert from 'node:assert/strict';
import { findingsOf } from '../../../src/engine/report.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';

describe('A node that has lost its API server, with only a kubeconfig', () => {
	const listErrors = report => report.leads.find(({ kind }) => kind === 'error')?.items ?? [];

	for (const name of ['kubeadm-2-001/kubeconfig', 'kubeadm-2-006/kubeconfig']) {
		it(`gets a diagnosis of the nodes whose kubelets still return logs, and no start, in ${name}`, () => {
			const [{ certainty, steps }, ...others] = judgeRecorded(name).causes;
			assert.deepEqual([certainty, others], ['open', []]);
			assert.deepEqual(
				steps.flatMap(({ commands }) => commands),
				['quorum diagnose --ssh cp-2 cp-3'],
			);
		});

		it(`has leads, but none from the line that etcd logs about a diagnosis, in ${name}`, () => {
			assert.deepEqual(listErrors(judgeRecorded(name).report), []);
		});
	}

	it('is no cause of its own if the fault of its etcd member is known', () => {
		const { causes } = judgeRecorded('servers/kubernetes-etcd-restored');
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['kubernetes/etcd-restored', 'etcd/own-cluster'],
		);
		assert.ok(causes[1].findings.some(({ check }) => check === 'kubernetes/node-not-ready'));
	});

	it('has the error as a lead with which a component has ended', () => {
		const { report } = judgeRecorded('kubeadm-2-001/kubeconfig', ({ podLogs }) =>
			podLogs
				.find(({ pod }) => pod === 'etcd-cp-2')
				.lines.push('{"level":"fatal","ts":"2026-12-30T23:21:30Z","msg":"the gears are stuck"}'),
		);
		assert.match(listErrors(report)[0].text, /^etcd on cp-2 last reported: the gears are stuck$/);
	});

	it('is named by the lease that it lacks, unless the hosts have other names than their nodes', () => {
		const findMessage = edit =>
			findingsOf(judgeRecorded('apiserver-flag', edit).report).find(
				({ check }) => check === 'kubernetes/api-server-missing',
			).message;
		const renameHosts = ({ leases }) => {
			for (const { labels = {} } of leases.objects.map(({ metadata }) => metadata)) {
				labels['kubernetes.io/hostname'] += '.test';
			}
		};
		assert.match(findMessage(undefined), /\(missing: cp2\)/);
		assert.doesNotMatch(findMessage(renameHosts), /missing/);
	});

	it('is named in the remedy for its missing API server', () => {
		const { remedy } = findingsOf(judgeRecorded('apiserver-flag').report).find(
			({ check }) => check === 'kubernetes/api-server-missing',
		);
		assert.match(remedy, /`quorum diagnose --ssh cp2`/);
	});
});
