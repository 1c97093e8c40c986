import assert from 'node:assert/strict';
import { freeSpaceSteps } from '../../../../src/etcd/steps/space-steps.ts';
import { each, factsOf, memberListOf, memberOf, statusOf } from '../../../support/facts.ts';

describe('The steps that free space', () => {
	it('stop a learner only if it has something to gain', () => {
		const stopsLearner = (dbSizeInUseBytes: number, mustCompact: boolean) => {
			const members = [0, 1, 2].map(i => memberOf(i, { isLearner: i === 2 }));
			const facts = factsOf({
				memberLists: each(() => memberListOf({ members })),
				statuses: each(i => statusOf(i, { isLearner: i === 2, dbSizeBytes: 1e8, dbSizeInUseBytes })),
			});
			return freeSpaceSteps(facts, mustCompact).some(({ text }) => text.includes('learner m2'));
		};
		assert.deepEqual(
			[stopsLearner(1e8, false), stopsLearner(1e8, true), stopsLearner(1e7, false)],
			[false, true, true],
		);
	});
});
