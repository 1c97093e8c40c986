import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/no-leader.ts';
import {
	answering,
	each,
	endpoints,
	except,
	factsOf,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/no-leader', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports members without a leader', () => {
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i)),
				1,
				answering(1, statusOf(1, { leaderId: '0', raftTerm: 7 })),
			),
			linearizableReads: except(
				each(() => ({ tookMs: 1 })),
				1,
				silent(1, 'deadline'),
			),
		});
		const finding = onlyFinding(check, facts);
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /m1.*no leader/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[1]);
	});

	it('ignores an election that ended before the second sample', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			answering(1, statusOf(1, { leaderId: '0' })),
		);
		const linearizableReads = endpoints.map((_, i) => silent(i, 'deadline'));
		isQuiet(check, factsOf({ statuses, statusesLater: each(i => statusOf(i)), linearizableReads }));
		isQuiet(check, factsOf({ statuses }));
	});

	it('is unknown if a member does not respond', () => {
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
			/m0 .*refused/,
		);
	});
});
