import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/revision-diverges.ts';
import type { Status } from '../../../../src/model/facts.ts';
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

const parted = except(
	each(i => statusOf(i)),
	2,
	answering(2, statusOf(2, { revision: 998 })),
);

describe('etcd/revision-diverges', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports idle members with different revisions', () => {
		const finding = onlyFinding(check, factsOf({ statuses: parted, statusesLater: parted }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /index.*m0.*revision 1000.*m2.*998/);
		assert.equal(finding.subject.name, 'm2');
	});

	it('names no member without a majority', () => {
		const statuses = except(parted, 1, silent(1, 'tcp', 'refused'));
		assert.deepEqual(onlyFinding(check, factsOf({ statuses, statusesLater: statuses })).subject, { kind: 'cluster' });
	});

	it('reports a member without a leader that has writes which the working cluster lacks', () => {
		const apart = (revision: number) =>
			except(
				each(i => statusOf(i)),
				2,
				answering(2, statusOf(2, { leaderId: '0', raftTerm: 9, raftIndex: 5000, raftAppliedIndex: 5000, revision })),
			);
		const facts = { statuses: apart(4000), statusesLater: apart(4000) };
		assert.match(onlyFinding(check, factsOf(facts)).message, /m2.*has writes that the other members lack/);
		isQuiet(check, factsOf({ statuses: apart(1000), statusesLater: apart(1000) }));
		// A leader whose read fails can be the one that was cut off.
		isQuiet(check, factsOf({ ...facts, linearizableReads: [silent(0, 'deadline', 'late')] }));
	});

	it('reports a member that is ahead of its leader, also under load', () => {
		const later = (leader: Partial<Status>) =>
			each(i => statusOf(i, { raftIndex: 1900, raftAppliedIndex: 1900, revision: 1400, ...(i === 0 && leader) }));
		const statuses = except(
			each(i => statusOf(i)),
			1,
			answering(1, statusOf(1, { raftIndex: 1250, raftAppliedIndex: 1249, revision: 1500 })),
		);
		const finding = onlyFinding(check, factsOf({ statuses, statusesLater: later({}) }));
		assert.match(finding.message, /m1.*was at revision 1500.*its leader/);
		isQuiet(check, factsOf({ statuses, statusesLater: later({ revision: 1500 }) }));
		isQuiet(check, factsOf({ statuses, statusesLater: later({ raftAppliedIndex: 1250 }) }));
	});

	it('passes if a revision changed between the samples', () => {
		isQuiet(check, factsOf({ statuses: parted, statusesLater: except(parted, 2, answering(2, statusOf(2))) }));
		isQuiet(
			check,
			factsOf({
				statuses: parted,
				statusesLater: parted.map((_, i) => answering(i, statusOf(i, { raftAppliedIndex: 1300, revision: 1000 + i }))),
			}),
		);
	});

	it('ignores members at different raft indexes', () => {
		isQuiet(
			check,
			factsOf({ statuses: each(i => statusOf(i, { raftAppliedIndex: 1200 + i, revision: 1000 + i })) }),
			'notApplicable',
		);
	});

	it('is unknown with one sample', () => {
		assert.match(unknownReason(check, factsOf({ statuses: parted })), /The revisions differed, but there is no/);
	});

	it('is unknown if a member does not respond', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});

	it('is unknown if a member was not queried', () => {
		assert.match(unknownReason(check, factsOf({ statuses: [answering(0, statusOf(0))] })), /m1/);
	});
});
