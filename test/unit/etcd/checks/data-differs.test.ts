import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/data-differs.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { GiB } from '../../../../src/base/bytes.ts';
import {
	answering,
	each,
	endpoints,
	except,
	factsOf,
	findingsIn,
	ids,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

function hashes(...values: readonly [number, number, number]): Facts['hashes'] {
	return each(i => ({ hash: values[i] ?? 0, hashRevision: 1000, compactRevision: 900, revision: 1001 }));
}

describe('etcd/data-differs', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports the members in the minority', () => {
		const finding = onlyFinding(check, factsOf({ hashes: hashes(1, 1, 2) }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /data of m2.*at revision 1000.*m0, m1/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[2]);
		assert.deepEqual(finding.anchor, { kind: 'flag', component: 'etcd', flags: ['data-dir'], member: 'm2' });
	});

	it('reports no specific member without a majority', () => {
		const finding = onlyFinding(check, factsOf({ hashes: hashes(1, 2, 3) }));
		assert.match(finding.message, /m0.*and m1.*and m2.*cannot be/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
		const one = onlyFinding(check, factsOf({ hashes: except(hashes(1, 2, 2), 2, silent(2)) }));
		assert.match(one.message, /Without a majority, the correct data cannot/);
	});

	it('ignores hashes with different compaction revisions', () => {
		const other = answering(2, { hash: 2, hashRevision: 1000, compactRevision: 950, revision: 1000 });
		assert.match(
			unknownReason(check, factsOf({ hashes: except(hashes(1, 1, 1), 2, other) })),
			/m2 was compacted while/,
		);
	});

	it('does not blame a compaction for a hash at another revision', () => {
		const other = answering(2, { hash: 2, hashRevision: 1003, compactRevision: 950, revision: 1003 });
		assert.match(
			unknownReason(check, factsOf({ hashes: except(hashes(1, 1, 1), 2, other) })),
			/m2 was hashed at another revision/,
		);
	});

	it('reports once that the databases are too large', () => {
		const hashed = endpoints.map((_, i) => silent(i, 'etcd', 'Too large.', 'too-large'));
		assert.equal(unknownReason(check, factsOf({ hashes: hashed })), 'Too large.');
	});

	it('ignores a learner without a hash', () => {
		const members = [memberOf(0), memberOf(1), memberOf(2, { isLearner: true })];
		isQuiet(
			check,
			factsOf({
				memberLists: each(() => memberListOf({ members })),
				hashes: except(hashes(1, 1, 1), 2, silent(2, 'etcd', 'learner', 'unsupported')),
			}),
		);
	});

	it('does not apply to a single member', () => {
		isQuiet(check, factsOf({ memberLists: [answering(0, memberListOf({ members: [memberOf(0)] }))] }), 'notApplicable');
	});

	it('is unknown if a member does not respond or was not queried', () => {
		assert.match(
			unknownReason(check, factsOf({ hashes: except(hashes(1, 1, 1), 0, silent(0, 'tcp', 'refused')) })),
			/m0 .*refused/,
		);
		const alone = factsOf({ statuses: [answering(0, statusOf(0))], hashes: hashes(1, 1, 1).slice(0, 1) });
		assert.match(unknownReason(check, alone), /m1/);
	});

	it('ignores members of another cluster', () => {
		const statuses = except(
			each(i => statusOf(i)),
			2,
			answering(2, statusOf(2, { clusterId: 'f00', memberId: 'f1' })),
		);
		assert.deepEqual(findingsIn(check, factsOf({ statuses, hashes: hashes(1, 1, 2) })), []);
	});

	it('mentions the size limit for parallel hashing', () => {
		assert.deepEqual(
			[check.params['parallelBelowBytes']?.default, check.params['parallelBelowBytes']?.unit],
			[GiB, 'bytes'],
		);
	});
});
