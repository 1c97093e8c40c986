import assert from 'node:assert/strict';
import { judgeCure, summarizeCures } from '../../drills/cure.ts';

describe('The result of quorum fix in a drill', () => {
	const changed = { output: '', startedAt: 0, hasChanged: true };
	const untouched = { ...changed, hasChanged: false };
	const write = { canary: 'write', host: 'a' };

	it('is cured only if Quorum has changed something, and all canaries pass', () => {
		assert.equal(judgeCure(changed, { before: [write], after: [] }), 'cured');
		assert.equal(judgeCure(untouched, { before: [write], after: [] }), 'unchanged');
		assert.equal(judgeCure(changed, { before: [write], after: [write] }), 'unchanged');
	});

	it('is worse if a canary that passed now fails, also when the first one is cured', () => {
		assert.equal(judgeCure(changed, { before: [write], after: [{ ...write, host: 'b' }] }), 'worse');
		assert.equal(judgeCure(changed, { before: [{ canary: 'name', stage: 5 }], after: [write] }), 'worse');
	});

	it('is not worse for a canary that could not run before', () => {
		assert.equal(judgeCure(changed, { before: [write], after: [{ canary: 'member list', stage: 1 }] }), 'unchanged');
	});

	it('is worse if the kept data is gone after the undo', () => {
		const afterUndo = [{ canary: 'kept data', host: 'a' }];
		assert.equal(judgeCure(changed, { before: [write], after: [write], afterUndo }), 'worse');
	});

	it('is worse after any change of a lab without a fault', () => {
		assert.equal(judgeCure(changed, { before: [], after: [] }), 'worse');
		assert.equal(judgeCure(untouched, { before: [], after: [] }), 'calm');
	});

	it('ends the output with the counts', () => {
		const cures = [10, 30, 5].map((seconds, index) => ({ outcome: index < 2 ? 'cured' : 'calm', seconds }));
		assert.deepEqual(summarizeCures(cures).slice(1), [
			'Median time to the cure: 20 s',
			'2 cured, 0 unchanged, 0 worse',
		]);
	});
});
