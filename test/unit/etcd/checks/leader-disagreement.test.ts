import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/leader-disagreement.ts';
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

const torn = except(
	each(i => statusOf(i)),
	2,
	answering(2, statusOf(2, { leaderId: ids[2] ?? '', raftTerm: 3 })),
);

describe('etcd/leader-disagreement', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports two leaders in both samples', () => {
		const finding = onlyFinding(check, factsOf({ statuses: torn, statusesLater: torn }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /m0 follows 8e9e05c52164694d in term 2.*m2 follows fd422379fda50e48 in term 3/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('passes if the members agree in the second sample', () => {
		isQuiet(check, factsOf({ statuses: torn, statusesLater: each(i => statusOf(i)) }));
	});

	it('passes if the leader was elected again between the answers', () => {
		const statuses = each(i => statusOf(i, { raftTerm: i === 2 ? 3 : 2 }));
		isQuiet(check, factsOf({ statuses, statusesLater: statuses }));
	});

	it('reports a warning with one sample of saved data', () => {
		assert.equal(onlyFinding(check, factsOf({ statuses: torn })).severity, 'warning');
	});

	it('ignores members without a leader and members of another cluster', () => {
		const without = except(
			each(i => statusOf(i)),
			1,
			answering(1, statusOf(1, { leaderId: '0', raftTerm: 3 })),
		);
		isQuiet(check, factsOf({ statuses: without, statusesLater: without }));
		const foreign = {
			endpoint: 'http://127.0.0.1:4',
			answer: statusOf(1, { clusterId: 'f00', memberId: 'f1', leaderId: 'f1' }),
		};
		const mixed = [...each(i => statusOf(i)), foreign];
		isQuiet(check, factsOf({ statuses: mixed, statusesLater: mixed }));
	});

	it('is unknown if a member does not respond or was not queried', () => {
		assert.match(
			unknownReason(
				check,
				factsOf({
					statuses: except(
						each(i => statusOf(i)),
						0,
						silent(0, 'tcp', 'refused'),
					),
				}),
			),
			/refused/,
		);
		assert.match(unknownReason(check, factsOf({ statuses: [answering(0, statusOf(0))] })), /m1/);
	});
});
