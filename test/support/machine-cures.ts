import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { explain } from '../../src/engine/explain.ts';
import { findChanges } from '../../src/model/changes/find-changes.ts';

/**
 * Waits for a cause whose changes are of this kind, and runs their plan. `changes` is from `openChanges`. Returns the way back.
 * A program may need some seconds to show its fault.
 */
export async function cureWith(changes, kind: string, seconds = 40): Promise<() => Promise<void>> {
	for (const end = Date.now() + seconds * 1000; ; await setTimeout(1000)) {
		const run = await changes.diagnose();
		const { causes } = explain(run.report);
		const found = causes.map(({ steps }) => findChanges(steps)).find(([first]) => first?.kind === kind);
		if (found) {
			const plan = await changes.plan(run, found);
			await changes.complete(plan);
			return async () => {
				const { outcome, reported } = await changes.undo(plan);
				assert.equal(outcome, 'completed', reported);
			};
		}
		const seen = causes.map(({ because, steps }) => [because, ...steps.map(({ text }) => text)]);
		assert.ok(Date.now() < end, `No cause has a change of the kind ${kind}: ${JSON.stringify(seen)}`);
	}
}
