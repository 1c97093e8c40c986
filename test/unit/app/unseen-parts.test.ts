import assert from 'node:assert/strict';
import { findingsOf } from '../../../src/engine/report.ts';
import { toText } from '../../../src/report/text.ts';
import { listChanges } from '../../support/compared-runs.ts';
import { findComponent, judgeRecorded } from '../../support/judged-drills.ts';

describe('What a diagnosis has not seen', () => {
	it('is not free space, if the member that raised NOSPACE was not queried', () => {
		const [{ cause, because, action }] = judgeRecorded('servers/full-member-without-pod').causes;
		assert.equal(cause, 'etcd/space-used-up');
		assert.match(because, /^cp1 /);
		assert.doesNotMatch(action, /disarm/i);
	});

	it('is no proof of free space, if that member is down', () => {
		const [{ cause, certainty, evidence, steps }] = judgeRecorded('servers/etcd-alarm-left').causes;
		assert.deepEqual([cause, certainty, steps.length], ['etcd/alarm-left', 'likely', 1]);
		assert.match(evidence[0], /^m2 /);
	});

	it('is in the first line, if it is a host of a cluster that works', () => {
		const unread = {
			name: 'worker-9',
			destination: 'worker-9',
			failure: { message: 'No route.', isUnreachable: true },
		};
		const { text, report } = judgeRecorded('nodes/healthy', facts => facts.hosts.push(unread));
		assert.match(text, /^Hosts that could not be read: worker-9\..*\netcd is serving reads/);
		const state = { ...report.state, healthy: 2, tolerates: 0 };
		const weakened = toText({ ...report, state, kubernetes: { ...report.kubernetes, unreadyWorkloads: 2 } });
		assert.match(weakened, /^.*worker-9.*One more failure.* 2 workloads /);
	});

	it('is no outage, if a host has no route to the majority', () => {
		assert.equal(judgeRecorded('etcd-1-031/node').report.state.reads, 'unknown');
		assert.equal(judgeRecorded('etcd-1-007/node').report.state.reads, 'unknown');
		assert.equal(judgeRecorded('etcd-1-031/node', facts => delete facts.hosts).report.state.reads, 'fail');
	});

	it('is no reason to recover, if that majority may work', () => {
		const findRemedy = (edit?) =>
			findingsOf(judgeRecorded('etcd-1-031/node', edit).report).find(({ check }) => check === 'etcd/quorum-lost')
				.remedy;
		assert.match(findRemedy(), /^Restore the network/);
		assert.match(
			findRemedy(facts => delete facts.hosts),
			/recover/,
		);
	});

	it('is no crash that goes before a member which is down now', () => {
		assert.equal(judgeRecorded('etcd-1-086/endpoints').causes[0].cause, 'etcd/member-down');
	});
});

describe('The hints beside a cause', () => {
	it('leave out the start of another program', () => {
		assert.doesNotMatch(listChanges(judgeRecorded('kubeadm-4-018/ssh').report).join(), /started/);
	});

	it('have the address that the node already uses in place of a placeholder', () => {
		const [{ action }] = judgeRecorded('kubeadm-8-028/ssh').causes;
		assert.match(action, /to `https:\/\/127\.0\.0\.1:2379,https:\/\/10\.78\.0\.11:2379/);
	});

	it('quote an event once', () => {
		const { leads } = judgeRecorded('kubeadm-4-013/ssh').report;
		assert.equal(leads.find(({ kind }) => kind === 'error').items.length, 1);
	});
});

describe('A kubelet in standalone mode', () => {
	const findReason = edit =>
		judgeRecorded('kubeadm-8-002/ssh', facts => edit(findComponent(facts, 'cp-1', 'kubelet'))).causes[0].because;

	it('is the cause only on a host that has joined, and until its next start', () => {
		const edits = [
			() => undefined,
			({ state }) => (state.kubeconfigs = []),
			({ one }) => one.log.lines.push('"Attempting to sync node with API server"'),
		];
		assert.deepEqual(
			edits.map(edit => findReason(edit).includes('without --kubeconfig')),
			[true, false, false],
		);
	});
});
