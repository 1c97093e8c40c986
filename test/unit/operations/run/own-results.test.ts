import assert from 'node:assert/strict';
import { ExpectedError } from '../../../../src/base/errors.ts';
import type { Executors } from '../../../../src/operations/executor.ts';
import type { Step } from '../../../../src/operations/plan.ts';
import { executePlan, resumePlan } from '../../../../src/operations/run/execute-plan.ts';
import { conditionOf, planOf, stepOf, unlocked, yesHost } from '../../../support/plans.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

const etcd = { kind: 'etcd', endpoint: 'http://127.0.0.1:1' } as const;
const ssh = { kind: 'ssh', host: 'a', argv: ['true'] } as const;
const steps: Pick<Step, 'id' | 'action'>[] = [
	{ id: 'snapshot', action: { ...etcd, call: { name: 'snapshot', path: 'a.db' } } },
	{ id: 'member-add', action: { ...etcd, call: { name: 'member-add', peerUrls: ['http://a:1'], isLearner: true } } },
	{ id: 'force-a', action: ssh },
	{ id: 'place-a', action: ssh },
];

for (const step of steps) {
	describe(`The result of the step ${step.id}`, () => {
		const plan = planOf([stepOf(1, { ...step, reliesOn: [], needsOwnResult: true, doneWhen: conditionOf(1) })]);

		/** A double of an action whose response is lost. */
		function setUp(exists: boolean) {
			const world = { exists, actions: 0 };
			const executor = {
				ask: async () => ({ holds: world.exists, reported: '' }),
				act: async () => {
					world.exists = true;
					world.actions++;
					throw new ExpectedError('connection lost');
				},
			};
			const executors: Executors = { etcd: executor, ssh: executor };
			return { world, runner: { connection: unlocked, secrets: {}, folder: makeTempDir('results'), executors } };
		}

		it('does not count if it existed before, also on resume', async () => {
			const { world, runner } = setUp(true);
			assert.match(JSON.stringify(await executePlan(plan, runner, yesHost())), /"failed".*not from this plan/);
			assert.match(JSON.stringify(await resumePlan(plan.id, runner, yesHost())), /"failed".*not from this plan/);
			assert.equal(world.actions, 0);
			world.exists = false;
			await resumePlan(plan.id, runner, yesHost());
			assert.equal(world.actions, 1);
		});

		it('counts after the plan has started the action', async () => {
			const { world, runner } = setUp(false);
			assert.equal((await executePlan(plan, runner, yesHost())).outcome, 'failed');
			assert.equal((await resumePlan(plan.id, runner, yesHost())).outcome, 'completed');
			assert.equal(world.actions, 1);
		});
	});
}
