import { continueJournal, createJournal, readJournal, type OpenJournal } from './journals.ts';
import { lockCluster } from './plan-lock.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { isUnlocked, type Connection } from '../../etcd/connection/connection.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Executors } from '../executor.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import { inOneRun } from '../../net/route/one-run.ts';
import { identityInWords, isSameCluster } from '../../storage/analysis/cluster-identity.ts';
import { reachOf } from '../changes/route.ts';
import { isInterruptedRollout, type Journal, type PlanOutcome } from '../journal.ts';
import { assertRunnable, withRouteOfPlan } from '../in-pods.ts';
import { lockNames } from '../lock-names.ts';
import { changesCluster, clusterLabel, isPlanOfChanges, type Plan } from '../plan.ts';
import { runbook } from '../runbook.ts';
import { accessOf, type Secrets } from '../../connect/connect.ts';
import { executeSteps, type StepsEnd } from './execute-steps.ts';
import type { PlanHost } from './plan-host.ts';

export type PlanEnd = StepsEnd | { readonly outcome: 'refused' };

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
		const end = await executeIn(journal, { plan, entries: [] }, runner, host);
		if (plan.undoes !== undefined && end.outcome === 'completed') {
			const undone = await continueJournal(folder, plan.undoes);
			await undone.write({ kind: 'undone', at: Date.now(), by: plan.id }).finally(() => undone.close());
		}
		return end;
	});
}

/** Resumes an interrupted plan at the first step without a recorded end. */
export async function resumePlan(id: string, runner: PlanRunner, host: PlanHost): Promise<PlanEnd> {
	const folder = runner.folder ?? stateFolder();
	const { plan, ...before } = await readJournal(folder, id);
	refuseEnded({ plan, ...before });
	await demandSameCluster(plan, runner, host.signal);
	if (!(await isApproved(plan, runner, host, runbook(plan, { plan, ...before })))) {
		return { outcome: 'refused' };
	}
	return withLock(plan, runner, async () => {
		// Read again, because the previous holder of the lock may have continued the plan.
		const standing = await readJournal(folder, id);
		refuseEnded(standing);
		return executeIn(await continueJournal(folder, id), standing, runner, host);
	});
}

function refuseEnded(journal: Journal): void {
	if (isPlanOfChanges(journal.plan) && !isInterruptedRollout(journal)) {
		throw new ExpectedError(t('Plan {0} cannot be resumed. Diagnose again, and create a new plan.', journal.plan.id));
	}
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
	if (plan.hosts && !runner.executors && !isPlanOfChanges(plan)) {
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
	// The question can stay open for hours, and a cluster that was rebuilt meanwhile has the same ID.
	const compacts = plan.steps.some(({ action }) => action.kind === 'etcd' && action.call.name === 'compact');
	if (approved && compacts && !runner.executors) {
		await demandSameCluster(plan, runner, host.signal);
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
		const releaseMembers = await lockMembersFor(plan, runner);
		return await inOneRun(() => work(folder)).finally(releaseMembers);
	} finally {
		await release();
	}
}

/** The file locks out plans on this machine, and this lock those of other administrators. A recovery has no cluster to write to. */
async function lockMembersFor(plan: Plan, runner: PlanRunner): Promise<() => Promise<void>> {
	const [endpoint] = plan.steps.flatMap(({ action }) =>
		action.kind === 'etcd' && action.call.name.startsWith('member-') ? action.endpoint : [],
	);
	if (endpoint === undefined || plan.hosts || runner.executors) {
		return async () => undefined;
	}
	const { lockMembers } = await import('./executors.ts');
	return lockMembers(plan, endpoint, runner.connection, runner.secrets);
}

async function executeIn(journal: OpenJournal, before: Journal, runner: PlanRunner, host: PlanHost): Promise<PlanEnd> {
	try {
		await journal.write({ kind: 'approved', at: Date.now() });
		const executors = runner.executors ?? (await executorsFor(runner, before.plan));
		const end = await executeSteps({ before, executors, host, write: entry => journal.write(entry) }).finally(() =>
			executors.node?.close?.(),
		);
		await journal.write({ kind: 'end', at: Date.now(), outcome: outcomeOf(end) });
		return end;
	} finally {
		await journal.close();
	}
}

function outcomeOf(end: StepsEnd): PlanOutcome {
	if (end.outcome === 'put-back') {
		return end.isCancelled ? 'cancelled' : 'failed';
	}
	return end.outcome;
}

/** Imported dynamically, so that code that can change a cluster is not loaded before. */
async function executorsFor(
	{ connection, secrets, hostSecrets = {}, folder }: PlanRunner,
	plan: Plan,
): Promise<Executors> {
	const { openExecutors } = await import('./executors.ts');
	const { diagnosis } = plan;
	if (!diagnosis) {
		return openExecutors(connection, secrets, hostSecrets, plan, folder);
	}
	// Its steps have their own routes. A change to a host must not depend on the API server, which it can be there to repair.
	const own: Connection = { name: connection.name, endpoints: [] };
	const { diagnoseExecutor } = await import('./changes/diagnose-executor.ts');
	const { diagnoseTarget } = await import('./changes/diagnose-target.ts');
	return {
		...(await openExecutors(own, {}, hostSecrets, plan, folder)),
		diagnose: diagnoseExecutor(diagnosis, signal => diagnoseTarget(reachOf(diagnosis.route, hostSecrets), signal)),
	};
}
