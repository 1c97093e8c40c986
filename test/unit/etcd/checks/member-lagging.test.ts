import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/member-lagging.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	answering,
	each,
	except,
	factsOf,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

function behind(entries: number, isLearner = false): Facts['statuses'] {
	const lagging = statusOf(2, { raftIndex: 10_000 - entries, raftAppliedIndex: 10_000 - entries, isLearner });
	return except(
		each(i => statusOf(i, { raftIndex: 10_000, raftAppliedIndex: 10_000 })),
		2,
		answering(2, lagging),
	);
}

describe('etcd/member-lagging', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports a lag that does not decrease as a warning', () => {
		const finding = onlyFinding(check, factsOf({ statuses: behind(2000), statusesLater: behind(2000) }));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /m2.*2000 raft entries.*2000 half a second later/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[2]);
	});

	it('reports an error if the member will need a snapshot', () => {
		assert.equal(
			onlyFinding(check, factsOf({ statuses: behind(6000), statusesLater: behind(6500) })).severity,
			'error',
		);
	});

	it('has a separate message for a learner', () => {
		const statuses = behind(2000, true);
		assert.match(onlyFinding(check, factsOf({ statuses, statusesLater: statuses })).message, /Learner m2.*up/);
	});

	it('passes if the lag decreases or is small', () => {
		isQuiet(check, factsOf({ statuses: behind(6000), statusesLater: behind(3000) }));
		isQuiet(check, factsOf({ statuses: behind(900), statusesLater: behind(950) }));
	});

	it('is unknown with one sample', () => {
		assert.match(unknownReason(check, factsOf({ statuses: behind(2000) })), /m2/);
	});

	it('reports a large lag with one sample of saved data as a warning', () => {
		assert.equal(onlyFinding(check, factsOf({ statuses: behind(6000) })).severity, 'warning');
	});

	it('ignores members of another cluster', () => {
		const foreign = {
			endpoint: 'http://127.0.0.1:4',
			answer: statusOf(0, { clusterId: 'f00', memberId: 'f1', raftIndex: 99_999 }),
		};
		const mixed = [...each(i => statusOf(i)), foreign];
		isQuiet(check, factsOf({ statuses: mixed, statusesLater: mixed }));
	});

	it('is unknown if a member does not respond', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});
});
