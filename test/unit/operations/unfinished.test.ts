import assert from 'node:assert/strict';
import type { Journal } from '../../../src/operations/journal.ts';
import { unfinishedRecoveryOf } from '../../../src/operations/recovery/unfinished.ts';

function journalOf(done: number, start = 'force-a'): Journal {
	const steps = ['fence-a', start, 'clear-b'].map(id => ({ id }));
	const entries = steps.slice(0, done).map(({ id }) => ({ kind: 'after', step: id, outcome: 'done' }));
	return { plan: { cluster: { id: 'old' }, restoredId: 'new', hosts: [], steps }, entries } as never;
}

describe('An interrupted recovery', () => {
	const nextOf = (clusterId: string, ...journals: Journal[]) => unfinishedRecoveryOf(journals, [clusterId])?.next.id;

	it('is found by the cluster ID from before and after a restore', () => {
		assert.equal(nextOf('old', journalOf(2)), 'clear-b');
		assert.equal(nextOf('new', journalOf(2, 'place-a')), 'clear-b');
		assert.equal(nextOf('other', journalOf(2)), undefined);
	});

	it('is not offered if it could still replace the data of a working cluster, or a later plan has run', () => {
		assert.equal(nextOf('old', journalOf(1)), undefined);
		assert.equal(nextOf('old', journalOf(2), journalOf(3)), undefined);
	});
});
