import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createJournal } from '../../../../src/operations/run/journals.ts';
import { readPlanRuns } from '../../../../src/operations/run/plan-history.ts';
import { lockCluster } from '../../../../src/operations/run/plan-lock.ts';
import { planOf, stepOf } from '../../../support/plans.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('The plans of a cluster', () => {
	const plan = planOf([stepOf(1)]);
	const at = plan.createdAt;
	const cluster = { name: 'other name', clusterId: plan.cluster.id, memberIds: ['a'], revision: 9, at, endpoints: [] };
	let folder: string;

	beforeEach(() => void (folder = makeTempDir('plans')));
	afterEach(() => removeTempDir(folder));

	const states = async (changed = {}) =>
		(await readPlanRuns({ ...cluster, ...changed }, folder)).map(({ state }) => state);

	it('follow a journal, and run only while they hold their lock', async () => {
		assert.deepEqual(await states(), []);
		const release = await lockCluster(folder, [plan.cluster.id], plan.id);
		const journal = await createJournal(folder, plan, at);
		assert.deepEqual(await states(), ['running']);
		await release();
		assert.deepEqual(await states(), ['interrupted']);
		await journal.write({ kind: 'end', at: at + 5000, outcome: 'completed' });
		await journal.close();
		assert.deepEqual(await readPlanRuns(cluster, folder), [
			{ title: 'Compact', startedAt: at, writtenAt: at + 5000, state: 'completed', changesCluster: true },
		]);
	});

	it('are without those of other clusters, old ones, and journals that cannot be read', async () => {
		const identity = { clusterId: plan.cluster.id, memberIds: ['a'], revision: 5 };
		await (await createJournal(folder, { ...plan, cluster: { ...plan.cluster, identity } }, at)).close();
		writeFileSync(join(folder, 'plans', 'damaged.jsonl'), 'no JSON\nat all\n');
		assert.equal((await states()).length, 1);
		assert.equal((await states({ clusterId: '', name: 'test' })).length, 1);
		for (const other of [
			{ clusterId: 'abc', name: 'test' },
			{ memberIds: ['b'] },
			{ clusterId: '' },
			{ at: at + 2 * 86_400_000 },
		]) {
			assert.deepEqual(await states(other), [], JSON.stringify(other));
		}
	});
});
