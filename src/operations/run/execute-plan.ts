import { continueJournal, createJournal, readJournal, type OpenJournal } from './journals.ts';
import { lockCluster } from './plan-lock.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { isUnlocked, type Connection } from '../../etcd/connection/connection.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Executors } from '../executor.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import { identityInWords, isSameCluster } from '../../storage/analysis/cluster-identity.ts';
import { standingOf, type Journal, type PlanOutcome } from '../journal.ts';
import { assertRunnable, withRouteOfPlan } from '../in-pods.ts';
import { lockNames } from '../lock-names.ts';
import { changesCluster, clusterLabel, type Plan, type Step } from '../plan.ts';
import { runbook } from '../runbook.ts';
import { accessOf, type Secrets } from '../../connect/connect.ts';
import { executeStep, whyNotDone, type StepEnd } from './execute-step.ts';
import type { PlanHost } from './plan-host.ts';

/** `stopped` is the step that failed or was not started. `freedBytes` is measured, in all runs of the plan together. */
export type PlanEnd =
	| { readonly outcome: 'completed'; readonly freedBytes?: number }
	| { readonly outcome: 'refused' }
	| { readonly outcome: Exclude<PlanOutcome, 'completed'>; readonly stopped: Step; readonly reported: string };

/** The settings of a run. Tests provide their own executors and folder. */
export interface PlanRunner {
	readonly connection: Connection;
	readonly secrets: Secrets;
	readonly hostSecrets?: Readonly<Record<string, HostSecrets>>;
	readonly executors?: Executors;
	readonly folder?: string;
}

/**
 * The only way to change a cluster: shows the plan, asks for approval, executes it step by step, and writes a journal. For a
 * read-only connection it only shows the runbook, unless the plan only reads.
 */
export async function executePlan(plan: Plan, runner: PlanRunner, host: PlanHost): Promise<PlanEnd> {
	if (!(await isApproved(plan, runner, host, runbook(plan), true))) {
		return { outcome: 'refused' };
	}
	return withLock(plan, runner, async folder => {
		const journal = await createJournal(folder, plan, Date.now());
		return executeIn(journal, { plan, entries: [] }, runner, host);
	});
}

/** Resumes an interrupted plan at the first step without a recorded end. */
export async function resumePlan(id: string, runner: PlanRunner, host: PlanHost): Promise<PlanEnd> {
	const folder = runner.folder ?? stateFolder();
	const { plan, ...before } = await readJournal(folder, id);
	await demandSameCluster(plan, runner, host.signal);
	if (!(await isApproved(plan, runner, host, runbook(plan, { plan, ...before })))) {
		return { outcome: 'refused' };
	}
	return withLock(plan, runner, async () => {
		// Read again, because the previous holder of the lock may have continued the plan.
		const standing = await readJournal(folder, id);
		return executeIn(await continueJournal(folder, id), standing, runner, host);
	});
}

const identityMs = 10_000;

/** Throws if the cluster is not the one of the plan. Plans with hosts check files that they left there instead. */
async function demandSameCluster(plan: Plan, runner: PlanRunner, signal: AbortSignal): Promise<void> {
	const { cluster, hosts, steps } = plan;
	const { identity } = cluster;
	if (!identity || hosts) {
		return;
	}
	const { readIdentity } = await import('./cluster-state.ts');
	const now = await readIdentity(withRouteOfPlan(runner.connection, plan), runner.secrets, identityMs, signal);
	const removedIds = steps.flatMap(({ action }) =>
		action.kind === 'etcd' && action.call.name === 'member-remove' ? [action.call.memberId] : [],
	);
	if (!isSameCluster(identity, { ...now, removedIds })) {
		throw new ExpectedError(
			t(
				'The plan is for another cluster. Then: {0}. Now: {1}. Create a new plan.',
				identityInWords(identity),
				identityInWords(now),
			),
		);
	}
}

async function isApproved(
	plan: Plan,
	runner: PlanRunner,
	host: PlanHost,
	text: string,
	isNew = false,
): Promise<boolean> {
	const { connection, secrets } = runner;
	await host.show(text, plan);
	assertRunnable(plan);
	const changes = changesCluster(plan);
	if (changes) {
		refuseLocked(connection);
	}
	if (plan.hosts && !runner.executors) {
		const { demandAccess } = await import('./etcd/demand-access.ts');
		await demandAccess(plan, await accessOf(connection, secrets), host.signal, isNew);
	}
	const label = clusterLabel(plan.cluster);
	const isProduction = changes && (plan.cluster.isProduction || (connection.isProduction ?? false));
	const { approved, typed } = await host.approve({
		plan,
		question: isProduction
			? t('{0} on production cluster {1}? Type the cluster name to continue.', plan.title, label)
			: t('{0} on cluster {1}?', plan.title, label),
		...(isProduction && { wanted: label }),
	});
	if (approved && isProduction && typed !== label) {
		throw new ExpectedError(t('The name you typed does not match the cluster name {0}. No changes were made.', label));
	}
	return approved;
}

function refuseLocked(connection: Connection): void {
	if (!isUnlocked(connection)) {
		throw new ExpectedError(t('The connection is read-only. Add --unlock to run the plan. No changes were made.'));
	}
}

async function withLock<T>(plan: Plan, runner: PlanRunner, work: (folder: string) => Promise<T>): Promise<T> {
	const folder = runner.folder ?? stateFolder();
	const release = await lockCluster(folder, lockNames(plan), plan.id);
	try {
		return await work(folder);
	} finally {
		await release();
	}
}

async function executeIn(journal: OpenJournal, before: Journal, runner: PlanRunner, host: PlanHost): Promise<PlanEnd> {
	try {
		await journal.write({ kind: 'approved', at: Date.now() });
		const executors = runner.executors ?? (await executorsFor(runner, before.plan));
		const end = await executeSteps(journal, before, executors, host);
		await journal.write({ kind: 'end', at: Date.now(), outcome: end.outcome });
		return end;
	} finally {
		await journal.close();
	}
}

/** Imported dynamically, so that code that can change a cluster is not loaded before. */
async function executorsFor(
	{ connection, secrets, hostSecrets = {}, folder }: PlanRunner,
	plan: Plan,
): Promise<Executors> {
	const { openExecutors } = await import('./executors.ts');
	return openExecutors(connection, secrets, hostSecrets, plan, folder);
}

async function executeSteps(
	journal: OpenJournal,
	before: Journal,
	executors: Executors,
	host: PlanHost,
): Promise<Exclude<PlanEnd, { outcome: 'refused' }>> {
	const { steps } = before.plan;
	const ends: StepEnd[] = before.entries.filter(entry => entry.kind === 'after');
	for (const [index, step] of steps.entries()) {
		const standing = standingOf(before, step);
		if (standing === 'done') {
			const why = await whyNotDone(step, executors, host.signal);
			if (why !== undefined) {
				return {
					outcome: 'failed',
					stopped: step,
					reported: t('The plan does not fit these hosts any more: {0}', why),
				};
			}
			continue;
		}
		if (host.signal.aborted) {
			return { outcome: 'cancelled', stopped: step, reported: t('Canceled before this step.') };
		}
		host.progress(index + 1, steps.length, step);
		const tell = (message: string) => host.progress(index + 1, steps.length, step, message);
		const end = await journaled(journal, step, () => executeStep(step, standing, executors, host, tell));
		ends.push(end);
		host.ended(index + 1, steps.length, step, end.outcome, end.reported);
		if (end.outcome === 'failed' || end.outcome === 'cancelled') {
			return { outcome: end.outcome, stopped: step, reported: end.reported ?? '' };
		}
	}
	const freed = ends.flatMap(({ freedBytes }) => freedBytes ?? []);
	return freed.length === 0
		? { outcome: 'completed' }
		: { outcome: 'completed', freedBytes: freed.reduce((sum, bytes) => sum + bytes) };
}

/** Writes a line to disk before and after the step. */
async function journaled(journal: OpenJournal, { id }: Step, work: () => Promise<StepEnd>): Promise<StepEnd> {
	await journal.write({ kind: 'before', at: Date.now(), step: id });
	const end = await work();
	await journal.write({ kind: 'after', at: Date.now(), step: id, ...end });
	return end;
}
