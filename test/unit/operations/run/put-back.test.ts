// The executors are doubles that note their calls. test/servers/fix.test.ts has the same on real hosts.
import assert from 'node:assert/strict';
import { ExpectedError } from '../../../../src/base/errors.ts';
import { stepsOfTrials } from '../../../../src/operations/changes/trial-steps.ts';
import { describeTrialStop } from '../../../../src/operations/changes/trial-stop.ts';
import { canUndo, planUndo } from '../../../../src/operations/changes/undo-plan.ts';
import { NothingChanged, Undecided } from '../../../../src/operations/executor.ts';
import { executePlan, resumePlan } from '../../../../src/operations/run/execute-plan.ts';
import { journalOf } from '../../../../src/operations/run/plans.ts';
import { findUnfinishedPlan } from '../../../../src/operations/run/unfinished-plans.ts';
import { runbook } from '../../../../src/operations/runbook.ts';
import { conditionOf, notedExecutors, planOf, stepOf, unlocked, yesHost } from '../../../support/plans.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('A plan of changes', () => {
	let folder: string;
	beforeEach(() => (folder = makeTempDir('changes')));
	afterEach(() => removeTempDir(folder));

	const onHost = (name: string) => ({ kind: 'ssh' as const, host: 'cp-1', argv: [name] });
	const change = (name: string, more = {}) =>
		stepOf(1, {
			id: 'write',
			action: onHost(name),
			putBack: {
				title: `Put back ${name}`,
				action: onHost(`undo ${name}`),
				command: `undo ${name}`,
				precheck: conditionOf(7),
				timeoutMs: 5000,
			},
			...more,
		});
	const keep = (name: string) => stepOf(1, { id: 'keep', action: onHost(`keep ${name}`) });
	const baseline = { at: 0, working: [], failing: [], causes: [], troubled: [], unchecked: [] };
	const planWith = (...trials) => planOf(stepsOfTrials(trials), { diagnosis: { route: {}, baseline } });
	const twoTrials = () =>
		planWith(
			{ steps: [change('a')], keep: [keep('a')] },
			{ steps: [change('b'), change('c')], keep: [keep('b'), keep('c')] },
		);

	/** `on` has what happens at a call, by its name. */
	async function run(plan, on: Record<string, (abort: AbortController) => unknown> = {}, answers = {}) {
		const { did, executors } = notedExecutors(revision => revision !== 0);
		const abort = new AbortController();
		const note = async (name: string) => {
			did.push(name);
			on[name]?.(abort);
			return undefined;
		};
		const own = {
			...executors,
			ssh: { act: ({ argv }) => note(argv[0]), ask: assert.fail },
			diagnose: { act: ({ when, mustCure }) => note(mustCure ? 'last' : when) },
		};
		const runner = { connection: unlocked, secrets: {}, folder, executors: own };
		const end = await executePlan(plan, runner, yesHost({ signal: abort.signal, ...answers })).catch(error => error);
		return { end, did, runner, journal: await journalOf(plan.id, folder) };
	}
	const failing = (message: string) => () => {
		throw new ExpectedError(message);
	};

	it('diagnoses between the steps of each trial and their confirmation', async () => {
		const { end, did } = await run(twoTrials());
		assert.deepEqual(end, { outcome: 'completed' });
		assert.deepEqual(did, ['before', 'a', 'after', 'keep a', 'b', 'c', 'last', 'keep b', 'keep c']);
	});

	it('lets the user decide after a diagnosis without a result, and without a user neither confirms nor puts back', async () => {
		const slow = () => {
			throw new Undecided('No result.');
		};
		const callsAfter = async (askToKeep?) => {
			const plan = { ...planWith({ steps: [change('a')], keep: [keep('a')] }), id: `slow-${await askToKeep?.()}` };
			const { end, did } = await run(plan, { last: slow }, { askToKeep });
			return [end.outcome, end.isUndecided, ...did.slice(3)];
		};
		assert.deepEqual(await callsAfter(async () => true), ['completed', undefined, 'keep a']);
		assert.deepEqual(await callsAfter(async () => false), ['put-back', undefined, 'undo a']);
		assert.deepEqual(await callsAfter(), ['put-back', true]);
	});

	it('puts nothing back if a step has changed nothing', async () => {
		const refuse = () => {
			throw new NothingChanged('A colleague has edited the file.');
		};
		const { end, did, journal } = await run(twoTrials(), { a: refuse });
		assert.deepEqual([did, end.restored, canUndo(journal)], [['before', 'a'], 0, false]);
	});

	it('puts back only the trial that got worse, in reverse, and cannot be resumed', async () => {
		const { end, did, journal, runner } = await run(twoTrials(), { last: failing('etcd is down.') });
		assert.deepEqual(did.slice(-3), ['last', 'undo c', 'undo b']);
		assert.deepEqual([end.outcome, end.reported, end.restored], ['put-back', 'etcd is down.', 2]);
		assert.match(describeTrialStop(end).join(' '), /^The old state was put back\. The earlier changes .* stay\.$/);
		assert.equal(runbook(journal.plan, journal).match(/\(put back\)/g)?.length, 2);
		assert.equal(await findUnfinishedPlan(new Set(), folder), undefined);
		await assert.rejects(resumePlan(journal.plan.id, runner, yesHost()), /cannot be resumed/);
		assert.deepEqual(
			planUndo(journal, 0).steps.map(({ title }) => title),
			['Put back a'],
		);
	});

	it('puts back after a cancellation, and after a bug', async () => {
		const cancelled = await run(twoTrials(), { a: abort => abort.abort() });
		assert.deepEqual(cancelled.did, ['before', 'a', 'undo a']);
		assert.deepEqual([cancelled.end.isCancelled, canUndo(cancelled.journal)], [true, false]);
		const crashed = await run({ ...twoTrials(), id: 'other' }, { c: () => JSON.parse('{') });
		assert.ok(crashed.end instanceof SyntaxError);
		assert.deepEqual(crashed.did.slice(-3), ['c', 'undo c', 'undo b']);
	});

	it('does not put back a step that was skipped, or refused before its action', async () => {
		const steps = [change('a', { doneWhen: conditionOf(1) }), change('b', { precheck: conditionOf(0) })];
		const { end, did } = await run(planWith({ steps, keep: [] }));
		assert.deepEqual(did, ['before', 'ask 1', 'ask 0']);
		assert.deepEqual(describeTrialStop(end), ['No changes were made.']);
	});

	it('goes on if one way back fails, and names it', async () => {
		const { end, did, journal } = await run(twoTrials(), { last: failing('Worse.'), 'undo c': failing('No route.') });
		assert.equal(did.at(-1), 'undo b');
		assert.match(describeTrialStop(end).join(' '), /"Put back c" failed: No route\./);
		assert.equal(planUndo(journal, 0).steps.length, 2);
		const ofUndo = { warnings: ['Less safe.'], losses: ['History.'] };
		const { warnings, losses } = planUndo({ ...journal, plan: { ...journal.plan, ofUndo } }, 0);
		assert.deepEqual({ warnings, losses }, ofUndo);
	});

	it('confirms a trial that has passed on all its hosts, despite a cancellation or a failure', async () => {
		const { end, did } = await run(twoTrials(), { last: abort => abort.abort(), 'keep b': failing('No route.') });
		assert.deepEqual(did.slice(-3), ['last', 'keep b', 'keep c']);
		assert.match(describeTrialStop(end)[0], /could not be confirmed/);
	});

	it('is undone once, with the preconditions of its ways back', async () => {
		const { journal } = await run(twoTrials());
		const undone = await run(planUndo(journal, Date.now()));
		assert.deepEqual(undone.did, ['ask 7', 'undo c', 'ask 7', 'undo b', 'ask 7', 'undo a']);
		assert.equal(canUndo(undone.journal), false);
		const again = await journalOf(journal.plan.id, folder);
		assert.throws(() => planUndo(again, 0), /no changes that can be undone/);
	});

	it('shows its diffs and its ways back in the runbook', () => {
		const diffs = [{ name: 'etcd.yaml on cp-1', before: 'a\nb\n', after: 'a\nc\n' }];
		const text = runbook({ ...twoTrials(), diffs });
		assert.match(text, /```diff\n a\n-b\n\+c\n```/);
		assert.match(text, /Way back: Put back a\n\n```sh\nundo a\n```/);
	});
});
