import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { executePlan, resumePlan, type PlanRunner } from '../../../../src/operations/run/execute-plan.ts';
import { ExpectedError } from '../../../../src/base/errors.ts';
import { lineOf, parseJournal, type JournalEntry } from '../../../../src/operations/journal.ts';
import type { Plan } from '../../../../src/operations/plan.ts';
import { conditionOf, notedExecutors, planOf, stepOf, unlocked, yesHost } from '../../../support/plans.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('Running a plan', () => {
	let folder: string;
	beforeEach(() => (folder = makeTempDir('plans')));
	afterEach(() => removeTempDir(folder));

	const doorOf = (executors: PlanRunner['executors'], more: Partial<PlanRunner> = {}): PlanRunner => ({
		connection: unlocked,
		secrets: {},
		folder,
		...(executors && { executors }),
		...more,
	});
	const journalPath = (plan: Plan) => join(folder, 'plans', `${plan.id}.jsonl`);
	const journalOf = (plan: Plan) => parseJournal(readFileSync(journalPath(plan), 'utf8'));
	const kindsIn = (plan: Plan) =>
		journalOf(plan)?.entries.map(entry => ('step' in entry ? `${entry.kind} ${entry.step}` : entry.kind));

	it('shows it, asks for the cluster name, runs the steps in order, and writes a journal', async () => {
		const plan = planOf([stepOf(1), stepOf(2, { precheck: conditionOf(20), postcheck: conditionOf(21) })]);
		const { did, executors } = notedExecutors();
		const host = yesHost();
		assert.deepEqual(await executePlan(plan, doorOf(executors), host), { outcome: 'completed' });
		assert.deepEqual(did, ['act 1', 'ask 20', 'act 2', 'ask 21']);
		assert.match(host.shown.join(), /etcdctl compact 2/);
		assert.deepEqual(host.asked[0]?.question, 'Compact on cluster test?');
		assert.equal(host.asked[0]?.wanted, undefined);
		assert.deepEqual(kindsIn(plan), ['plan', 'approved', 'before s1', 'after s1', 'before s2', 'after s2', 'end']);
		assert.equal(statSync(journalPath(plan)).mode & 0o777, 0o600);
		assert.equal(statSync(join(folder, 'plans')).mode & 0o777, 0o700);
	});

	it('does nothing on a read-only connection', async () => {
		const { did, executors } = notedExecutors();
		for (const access of [undefined, 'read-only'] as const) {
			const { access: _, ...locked } = unlocked;
			const host = yesHost();
			const runner = doorOf(executors, { connection: { ...locked, ...(access && { access }) } });
			await assert.rejects(executePlan(planOf([stepOf(1)]), runner, host), /read-only/);
			assert.deepEqual([did, host.asked], [[], []]);
		}
	});

	it('does nothing without approval', async () => {
		const { did, executors } = notedExecutors();
		const host = yesHost({ approve: async () => ({ approved: false }) });
		assert.deepEqual(await executePlan(planOf([stepOf(1)]), doorOf(executors), host), { outcome: 'refused' });
		assert.deepEqual(did, []);
	});

	it('requires the typed name of a production cluster, set in the plan or the connection', async () => {
		const { did, executors } = notedExecutors();
		const production = { ...planOf([stepOf(1)]).cluster, isProduction: true };
		const plans: readonly (readonly [Plan, Partial<PlanRunner>])[] = [
			[planOf([stepOf(1)], { cluster: production }), {}],
			[planOf([stepOf(1)]), { connection: { ...unlocked, isProduction: true } }],
		];
		for (const [index, [plan, more]] of plans.entries()) {
			const sloppy = yesHost({ approve: async () => ({ approved: true, typed: 'tset' }) });
			await assert.rejects(executePlan(plan, doorOf(executors, more), sloppy), ExpectedError);
			assert.deepEqual(did, []);
			const host = yesHost();
			assert.equal(
				(await executePlan({ ...plan, id: `plan-${index}` }, doorOf(executors, more), host)).outcome,
				'completed',
			);
			assert.equal(host.asked[0]?.wanted, 'test');
			did.length = 0;
		}
	});

	it('stops with a reason if a precheck fails', async () => {
		const plan = planOf([stepOf(1), stepOf(2, { precheck: conditionOf(20) }), stepOf(3)]);
		const { did, executors } = notedExecutors(revision => revision !== 20);
		const end = await executePlan(plan, doorOf(executors), yesHost());
		assert.equal(end.outcome, 'failed');
		assert.match('reported' in end ? end.reported : '', /20 false/);
		assert.deepEqual(did, ['act 1', 'ask 20']);
	});

	it('stops if a condition cannot be checked', async () => {
		const plan = planOf([stepOf(1, { doneWhen: conditionOf(10) })]);
		const { did, executors } = notedExecutors(() => {
			throw new ExpectedError('nobody answers');
		});
		assert.equal((await executePlan(plan, doorOf(executors), yesHost())).outcome, 'failed');
		assert.deepEqual(did, ['ask 10']);
	});

	it('skips an action that is already done, and still waits for its postcheck', async () => {
		const plan = planOf([
			stepOf(1, { doneWhen: conditionOf(10), precheck: conditionOf(11), postcheck: conditionOf(12) }),
		]);
		const { did, executors } = notedExecutors();
		const host = yesHost();
		await executePlan(plan, doorOf(executors), host);
		assert.deepEqual(did, ['ask 10', 'ask 12']);
		assert.deepEqual(host.ends, ['s1 was-done']);
	});

	it('waits for a postcheck, and fails after the time limit', async () => {
		let asked = 0;
		const { executors } = notedExecutors(() => ++asked >= 2);
		assert.equal(
			(await executePlan(planOf([stepOf(1, { postcheck: conditionOf(1) })]), doorOf(executors), yesHost())).outcome,
			'completed',
		);
		const never = notedExecutors(() => false);
		const plan = planOf([stepOf(1, { postcheck: conditionOf(1), timeoutMs: 1 })], { id: 'never' });
		assert.equal((await executePlan(plan, doorOf(never.executors), yesHost())).outcome, 'failed');
	});

	it('does not wait for an executor that exceeds the time limit', async () => {
		const { executors } = notedExecutors();
		const hanging = {
			etcd: { ask: async () => ({ holds: true, reported: '' }), act: () => new Promise<undefined>(() => undefined) },
		};
		const end = await executePlan(
			planOf([stepOf(1, { timeoutMs: 20 })]),
			doorOf({ ...executors, ...hanging }),
			yesHost(),
		);
		assert.equal(end.outcome, 'failed');
	});

	it('adds up the space that its steps have freed, also before an interruption', async () => {
		const abort = new AbortController();
		const plan = planOf([stepOf(1), stepOf(2)]);
		const executors: PlanRunner['executors'] = {
			etcd: { act: async (_, run) => void run.freed?.(100), ask: async () => ({ holds: true, reported: '' }) },
		};
		await executePlan(plan, doorOf(executors), yesHost({ signal: abort.signal, ended: () => abort.abort() }));
		const end = await resumePlan(plan.id, doorOf(executors), yesHost());
		assert.deepEqual(end, { outcome: 'completed', freedBytes: 200 });
	});

	it('stops between steps if the user cancels, and can be resumed there', async () => {
		const abort = new AbortController();
		const plan = planOf([stepOf(1), stepOf(2)]);
		const { did, executors } = notedExecutors();
		const host = yesHost({ signal: abort.signal, ended: () => abort.abort() });
		const end = await executePlan(plan, doorOf(executors), host);
		assert.equal(end.outcome, 'cancelled');
		assert.deepEqual(did, ['act 1']);
		assert.deepEqual(await resumePlan(plan.id, doorOf(executors), yesHost()), { outcome: 'completed' });
		assert.deepEqual(did, ['act 1', 'act 2']);
	});

	it('shows instructions for manual steps', async () => {
		const action = { kind: 'manual', instructions: ['Edit the file.'] } as const;
		const plan = planOf([stepOf(1, { action }), stepOf(2)]);
		const { did, executors } = notedExecutors();
		const unwilling = yesHost({ byHand: async () => false });
		assert.equal((await executePlan(plan, doorOf(executors), unwilling)).outcome, 'cancelled');
		assert.deepEqual(did, []);
		assert.equal((await resumePlan(plan.id, doorOf(executors), yesHost())).outcome, 'completed');
		assert.deepEqual(did, ['act 2']);
	});

	it('does not resume if the result of a step is missing, because the hosts belong to another cluster', async () => {
		const plan = planOf([stepOf(1, { leaves: conditionOf(10) }), stepOf(2, { precheck: conditionOf(20) })]);
		const failing = notedExecutors(() => false);
		assert.equal((await executePlan(plan, doorOf(failing.executors), yesHost())).outcome, 'failed');
		const { did, executors } = notedExecutors(revision => revision !== 10);
		const end = await resumePlan(plan.id, doorOf(executors), yesHost());
		assert.deepEqual([end.outcome, did], ['failed', ['ask 10']]);
		assert.equal((await resumePlan(plan.id, doorOf(notedExecutors().executors), yesHost())).outcome, 'completed');
	});

	it('rejects steps without an executor', async () => {
		const end = await executePlan(planOf([stepOf(1)]), doorOf({}), yesHost());
		assert.equal(end.outcome, 'failed');
	});

	describe('after a crash', () => {
		/** The journal after a process crashed with this number of lines written. */
		function crashAfter(plan: Plan, entries: readonly JournalEntry[], torn = ''): void {
			writeFileSync(journalPath(plan), entries.map(lineOf).join('') + torn);
		}

		async function journaled(plan: Plan): Promise<readonly JournalEntry[]> {
			const { executors } = notedExecutors(() => false);
			await executePlan(plan, doorOf(executors), yesHost());
			return journalOf(plan)?.entries ?? [];
		}

		it('has the same result from any interruption, and repeats only the current step', async () => {
			const plan = planOf([stepOf(1), stepOf(2), stepOf(3)]);
			const entries = await journaled(plan);
			for (let lines = 1; lines <= entries.length; lines++) {
				const kept = entries.slice(0, lines);
				crashAfter(plan, kept, '{"kind":"aft');
				const done = kept.filter(({ kind }) => kind === 'after').length;
				const { did, executors } = notedExecutors();
				assert.equal((await resumePlan(plan.id, doorOf(executors), yesHost())).outcome, 'completed');
				assert.deepEqual(did, ['act 1', 'act 2', 'act 3'].slice(done), `cut after ${lines} lines`);
				assert.equal(kindsIn(plan)?.at(-1), 'end');
			}
		});

		it('checks whether a step that cannot be repeated is done', async () => {
			const plan = planOf([stepOf(1, { canRepeat: false, doneWhen: conditionOf(10) })]);
			const entries = await journaled(plan);
			for (const [wasDone, expected] of [
				[true, ['ask 10']],
				[false, ['ask 10', 'act 1']],
			] as const) {
				crashAfter(plan, entries.slice(0, 3));
				const { did, executors } = notedExecutors(() => wasDone);
				assert.equal((await resumePlan(plan.id, doorOf(executors), yesHost())).outcome, 'completed');
				assert.deepEqual(did, expected);
			}
		});

		it('stops at a step that cannot be repeated if its state is unknown', async () => {
			const plan = planOf([stepOf(1, { canRepeat: false })]);
			crashAfter(plan, (await journaled(plan)).slice(0, 3));
			const { did, executors } = notedExecutors();
			assert.equal((await resumePlan(plan.id, doorOf(executors), yesHost())).outcome, 'failed');
			assert.deepEqual(did, []);
		});

		it('asks for approval again and shows the completed steps', async () => {
			const plan = planOf([stepOf(1), stepOf(2)]);
			crashAfter(plan, (await journaled(plan)).slice(0, 5));
			const { executors } = notedExecutors();
			const host = yesHost();
			await resumePlan(plan.id, doorOf(executors), host);
			assert.equal(host.asked.length, 1);
			assert.match(host.shown.join(), /1\. Step/);
		});
	});

	it('never runs two plans for one cluster at the same time', async () => {
		const first = planOf([stepOf(1)], { id: 'first' });
		const second = planOf([stepOf(2)], { id: 'second' });
		const { did, executors } = notedExecutors();
		const slow: PlanRunner['executors'] = {
			etcd: {
				ask: async () => ({ holds: true, reported: '' }),
				act: async () => {
					await assert.rejects(executePlan(second, doorOf(executors), yesHost()), /Plan first is/);
					return undefined;
				},
			},
		};
		assert.equal((await executePlan(first, doorOf(slow), yesHost())).outcome, 'completed');
		assert.deepEqual(did, []);
		assert.equal((await executePlan(second, doorOf(executors), yesHost())).outcome, 'completed');
	});

	it('takes over the lock of a process that has exited', async () => {
		const plan = planOf([stepOf(1)]);
		const lock = join(folder, `${plan.cluster.id}.lock`);
		writeFileSync(lock, '999999999 dead\n');
		utimesSync(lock, 0, 0);
		const { executors } = notedExecutors();
		assert.equal((await executePlan(plan, doorOf(executors), yesHost())).outcome, 'completed');
	});

	it('rejects a journal that is damaged before its last line', async () => {
		const plan = planOf([stepOf(1)]);
		const { executors } = notedExecutors();
		await executePlan(plan, doorOf(executors), yesHost());
		appendFileSync(journalPath(plan), 'no JSON\n{"kind":"end"}\n');
		await assert.rejects(resumePlan(plan.id, doorOf(executors), yesHost()), ExpectedError);
		await assert.rejects(resumePlan('../../etc', doorOf(executors), yesHost()), ExpectedError);
		await assert.rejects(resumePlan('no-such', doorOf(executors), yesHost()), ExpectedError);
	});
});
