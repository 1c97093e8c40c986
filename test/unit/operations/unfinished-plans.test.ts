import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createJournal } from '../../../src/operations/run/journals.ts';
import { findUnfinishedPlan } from '../../../src/operations/run/unfinished-plans.ts';
import { planOf, stepOf } from '../../support/plans.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('An interrupted plan', () => {
	let folder: string;
	beforeEach(() => void (folder = makeTempDir('unfinished')));
	afterEach(() => removeTempDir(folder));

	it('is found from its first line until its last step is done', async () => {
		const finished = new Set<string>();
		assert.equal(await findUnfinishedPlan(finished, folder), undefined);
		const step = stepOf(1);
		const journal = await createJournal(folder, planOf([step]), 1);
		assert.ok(await findUnfinishedPlan(finished, folder));
		await journal.write({ kind: 'after', at: 2, step: step.id, outcome: 'done' });
		await journal.close();
		assert.equal(await findUnfinishedPlan(finished, folder), undefined);
		writeFileSync(join(folder, 'plans', 'damaged.jsonl'), 'not a journal\n\n');
		assert.ok(await findUnfinishedPlan(finished, folder));
	});
});
