import assert from 'node:assert/strict';
import { withoutRepeatedSteps } from '../../../src/report/repeated-steps.ts';
import { toText } from '../../../src/report/text.ts';
import { listChanges } from '../../support/compared-runs.ts';
import { inspectSaved, judgeRecorded } from '../../support/judged-drills.ts';

describe('The text for one fault', function () {
	this.timeout(60_000);

	it('fits a screen, and leaves the members and the counts to the details', () => {
		const { text, report } = judgeRecorded('etcd-1-072/ssh');
		assert.ok(text.trimEnd().split('\n').length <= 24, text);
		assert.doesNotMatch(text, /Members:|could not run|\d+ checks/);
		assert.match(toText(report, { details: true }), /Members:[^]*\d+ checks/);
	});

	it('has the members if they fit, and the counts if no fault is known', () => {
		assert.match(judgeRecorded('etcd-1-020/endpoints').text, /Members:/);
		assert.match(judgeRecorded('etcd-1-004/ssh').text, /could not run[^]*\d+ checks:/);
	});

	it('has no changes of hosts that work, and a difference once', () => {
		assert.deepEqual(
			[
				...new Set(
					listChanges(judgeRecorded('etcd-1-072/ssh').report)
						.join()
						.match(/etcd-\d/g),
				),
			],
			['etcd-2'],
		);
		assert.equal(judgeRecorded('etcd-1-035/ssh').text.match(/LimitAS is 4/g).length, 1);
	});

	it('has the steps for five hosts once', () => {
		const { text, report } = judgeRecorded('etcd-1-010/ssh');
		assert.match(text, /4\) Repeat steps 1 to 3 on etcd-2, etcd-3, etcd-4 and etcd-5, one host after the other\./);
		const count = each => each.match(/systemctl start/g).length;
		assert.deepEqual([count(text), count(toText(report, { details: true }))], [1, 5]);
	});

	it('has one step for nodes that cannot reach their own API servers', () => {
		const { text } = judgeRecorded('kubeadm-2-001/ssh');
		assert.match(text, /Allow TCP port 6443 from cp-2 and cp-3 to themselves\./);
		assert.doesNotMatch(text, /from (cp-\d) to \1/);
	});

	it('has a step for each node on which another program has the port of its API server', () => {
		const { text } = judgeRecorded('kubeadm-2-001/ssh', ({ hosts }) => {
			for (const { name, state } of hosts) {
				const own = state.connections.filter(({ target, outcome }) => target === name && outcome !== 'works');
				own.forEach(connection => Object.assign(connection, { outcome: 'other-program' }));
			}
		});
		const urls = text.replace(/\s+/g, ' ').match(/(?<=which machine and program have )\S+:6443/g);
		assert.equal(new Set(urls).size, 2, text);
	});

	it('begins with what goes on, not with what has recovered', async () => {
		const [first] = (await inspectSaved('etcd-1-061')).split('\n');
		assert.match(first, /Invalid requests were rejected/);
		assert.doesNotMatch(first, /recovered/);
	});

	it('has one example of a field that varies, and no empty field', async () => {
		const text = (await inspectSaved('etcd-1-061')).replace(/\s+/g, ' ');
		assert.match(text, /The value of "remote" varies, for example: [\d.:]+ /);
		assert.doesNotMatch(text, /"request content"/);
	});

	it('says once how many checks could not run', () => {
		assert.equal(judgeRecorded('kubeadm-1-009/node').text.match(/could not run/g).length, 1);
	});

	const step = (host, more = {}) => ({ kind: 'run', text: 'Do it.', commands: ['true'], host, ...more });
	for (const [name, steps] of Object.entries({
		'have another command': [step('a'), step('b', { commands: ['false'] })],
		'have another value': [step('a', { text: 'Set the name a.' }), step('b', { text: 'Set the name b.' })],
		'have a warning of their own': [step('a'), step('b', { warning: 'Writes fail.' })],
		'have a wait between them': [step('a'), { kind: 'wait', text: 'Wait.' }, step('b')],
		'discard data': ['a', 'b'].map(host => step(host, { discardsData: true })),
		'interrupt a member': ['a', 'b'].map(host => step(host, { effect: 'interrupts' })),
	})) {
		it(`writes out steps that ${name}`, () => assert.deepEqual(withoutRepeatedSteps(steps), steps));
	}
});
