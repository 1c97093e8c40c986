import assert from 'node:assert/strict';
import { ExpectedError } from '../../../../src/base/errors.ts';
import type { Executors } from '../../../../src/operations/executor.ts';
import type { JournalEntry } from '../../../../src/operations/journal.ts';
import type { Condition, Step } from '../../../../src/operations/plan.ts';
import { runWithKills } from '../../../support/killed-plans.ts';
import { planOf, stepOf } from '../../../support/plans.ts';

/** The host of an action or a condition is its name in these tests. */
const asks = (host: string): Condition => ({ kind: 'ssh', host, argv: [], holds: '', fails: '' });
const step = (id: string, more: Partial<Step> = {}): Step =>
	stepOf(1, { id, action: { kind: 'ssh', host: id, argv: [] }, undo: `undo ${id}`, ...more });
const manual = { action: { kind: 'manual', instructions: ['Reset it.'] } } as const;
const done = (id: string): JournalEntry[] => [
	{ kind: 'before', at: 0, step: id },
	{ kind: 'after', at: 0, step: id, outcome: 'done' },
];

/** `false` conditions do not hold, and `unread` ones cannot be read. */
async function run(steps: readonly Step[], entries: JournalEntry[] = []) {
	const did: string[] = [];
	const executors: Executors = {
		ssh: {
			act: async ({ host }) => void did.push(host),
			ask: async ({ host }) => {
				if (host === 'unread') throw new ExpectedError('No route to host');
				return { holds: host !== 'false', reported: 'It has changed.' };
			},
		},
	};
	const byHand = async (_: Step, instructions: readonly string[]): Promise<boolean> => did.push(...instructions) > 0;
	const end = await runWithKills(planOf(steps), executors, { atStep: () => false, byHand }, entries);
	return { did, ...(end.outcome === 'completed' ? { reported: 'completed' } : end) };
}

describe('What the approval of a step relied on', () => {
	it('is missing in the journal of an earlier version, which then stops and destroys nothing', async () => {
		const removal: Step['action'] = { kind: 'etcd', endpoint: '', call: { name: 'member-remove', memberId: 'a' } };
		for (const last of [step('force-a'), step('clear-a'), step('reset-a', manual), step('x', { action: removal })]) {
			const end = await run([step('fence-a'), step('fence-b'), last], done('fence-a'));
			assert.match(end.reported, /outdated\. An earlier version/);
			assert.deepEqual([end.did, 'wayBack' in end && end.wayBack], [[], ['undo fence-a']]);
		}
	});

	it('is not needed by such a journal once the user has moved the data aside', async () => {
		const steps = (isCleared: boolean) => [
			step('force-a'),
			step('clear-b', { doneWhen: asks(`${isCleared}`) }),
			step('add-b'),
		];
		const refused = await run(steps(false), done('force-a'));
		assert.match(refused.reported, /run the command of this step from the runbook, and resume/);
		assert.deepEqual([refused.did, 'wayBack' in refused, 'isOutdated' in refused], [[], false, false]);
		assert.deepEqual((await run(steps(true), done('force-a'))).did, ['add-b']);
	});

	it('stops the plan if it cannot be read, with the way back for what the plan has stopped itself', async () => {
		const force = step('force-a', { reliesOn: [{ condition: asks('unread'), early: 'never' }] });
		const end = await run([step('stop-a'), step('fence-a'), step('fence-b', { doneWhen: asks('true') }), force]);
		assert.match(end.reported, /^Could not check whether the plan is still valid: No route to host\./);
		assert.deepEqual(['isOutdated' in end, 'wayBack' in end && end.wayBack], [false, ['undo fence-a', 'undo stop-a']]);
	});

	it('hides the instructions of a manual step that may have been done, if its host has changed', async () => {
		const reset = step('reset-a', { ...manual, reliesOn: [{ condition: asks('false'), isChangedByStep: true }] });
		assert.deepEqual((await run([reset])).did, []);
		const { did } = await run([reset], [{ kind: 'before', at: 0, step: 'reset-a' }]);
		assert.match(did.join(' '), /^It has changed\. Unless you have done this step already[^]*runbook\.$/);
	});
});
