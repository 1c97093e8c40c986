import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/slow-read.ts';
import { answering, each, except, factsOf, findingsIn, silent, verdictOf } from '../../../support/facts.ts';

const reads = (tookMs: number) =>
	except(
		each(() => ({ tookMs: 3 })),
		1,
		answering(1, { tookMs }),
	);

describe('etcd/slow-read', () => {
	it('passes for reads that take milliseconds', () => {
		assert.equal(verdictOf(check, factsOf({ linearizableReads: reads(999) })).kind, 'passed');
	});

	it('distinguishes a slow member from a slow connection to the leader', () => {
		const [own, ...more] = findingsIn(
			check,
			factsOf({ serializableReads: reads(1500), linearizableReads: reads(1600) }),
		);
		assert.deepEqual(more, []);
		assert.match(own?.message ?? '', /m1.*took 1\.5 s/);
		const [leader] = findingsIn(check, factsOf({ linearizableReads: reads(1600) }));
		assert.match(leader?.message ?? '', /m1.*took 1\.6 s/);
	});

	it('uses the limit from its parameter', () => {
		assert.equal(findingsIn(check, factsOf({ linearizableReads: reads(1600) }), { warnMs: 2000 }).length, 0);
	});

	it('is unknown if a member does not respond', () => {
		const linearizableReads = except(reads(3), 2, silent(2, 'deadline'));
		assert.equal(verdictOf(check, factsOf({ linearizableReads })).kind, 'unknown');
	});

	it('ignores reads that a learner does not support', () => {
		const linearizableReads = except(
			reads(3),
			2,
			silent(2, 'etcd', 'Learners do not support this request.', 'unsupported'),
		);
		assert.equal(verdictOf(check, factsOf({ linearizableReads })).kind, 'passed');
	});
});
