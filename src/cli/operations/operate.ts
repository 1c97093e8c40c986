import type { PlanRunner, PlanEnd } from '../../operations/run/execute-plan.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { actionLines } from '../../engine/action-text.ts';
import { shownCommands } from '../../engine/shown-commands.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import { describeTrialStop } from '../../operations/changes/trial-stop.ts';
import { describeManualUndo, planUndo } from '../../operations/changes/undo-plan.ts';
import type { Difference } from '../../operations/gate/comparison.ts';
import { isInterruptedRollout } from '../../operations/journal.ts';
import { freedInWords, wayBackHeading } from '../../operations/outcome-in-words.ts';
import { isForApiServer, isPlanOfChanges, type Plan } from '../../operations/plan.ts';
import type { HostsFile } from '../../operations/recovery/hosts-file.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { enterOf, enterWithoutEndpoints, withSource } from '../enter.ts';
import { withKubeconfig } from '../kubernetes-flags.ts';
import { terminalHost } from '../terminal.ts';
import type { OperationFlags } from './flags.ts';
import { withNextStep } from './next-step.ts';
import { resumedOptions, type ResumeFlags } from './resumed-options.ts';
import { demandCluster, terminalPlanHost, type TerminalPlanHost } from './terminal-host.ts';
import { sudoOptions } from '../login/login-options.ts';
import { notify, print, printLines } from '../print.ts';

export type Entered = Awaited<ReturnType<typeof enterOf>>;

/** Plans and executes. Exit codes: 0 completed or dry run; 1 stopped midway, can be resumed; 2 not started. */
export async function operate(
	given: OperationFlags,
	planOf: (state: ClusterState, flags: OperationFlags) => Plan | Promise<Plan>,
	planKind?: string,
): Promise<number> {
	const gate = await import('../../operations/gate/gate.ts');
	const sources = await import('../../operations/gate/source.ts');
	try {
		const flags = await withSource(given);
		const entered = await enterOf(flags);
		const state = sources.withSource(await lookAt(entered, flags, gate.needsHashes(planKind)), flags.from);
		return await runPlan(await planOf(state, flags), runnerOf(entered, flags), flags);
	} catch (error) {
		if (error instanceof gate.GateRefusal) {
			const commands = error.way.commands.map(words => `  ${commandAfterRefusal(words, given)}`);
			throw new ExpectedError([error.message, error.way.text, ...commands].join('\n'));
		}
		return withNextStep(error);
	}
}

/** Without `--yes`: the user has approved another plan, if any. */
function commandAfterRefusal(
	words: readonly string[],
	{ yes: _yes, cluster: _cluster, ...flags }: OperationFlags,
): string {
	const { endpoints: _endpoints, discoverySrv: _srv, ...withoutEndpoints } = flags;
	const access = words.includes('--endpoints') ? withoutEndpoints : flags;
	return localCommand([
		'quorum',
		...words,
		...resumedOptions({ ...access, ...(words[0] !== 'snapshot' && { unlock: true }) }),
	]);
}

/** `operate` for a plan that runs on hosts, where the cluster may not respond. */
export function operateOnHosts(
	flags: OperationFlags,
	plan: Plan,
	entered: Entered,
	{ secrets }: Pick<HostsFile, 'secrets'>,
): Promise<number> {
	return runPlan(plan, { ...runnerOf(entered, flags), hostSecrets: secrets }, flags);
}

/** `operate` for a plan that only the API server executes. */
export function operateOnApiServer(flags: OperationFlags, plan: Plan): Promise<number> {
	return runPlan(plan, runnerOf(contextOf(flags, plan), flags), flags);
}

/** The options that select a context; none is needed for the current one. */
function contextOf({ kubeconfig, context }: OperationFlags, { cluster: { name }, execContext = name }: Plan): Entered {
	const through = { ...(kubeconfig !== undefined && { file: kubeconfig }), context: context ?? execContext };
	return { connection: { name, endpoints: [], through }, secrets: {} };
}

async function runPlan(plan: Plan, runner: PlanRunner, flags: OperationFlags): Promise<number> {
	demandCluster(plan, flags.cluster);
	if (flags.dryRun) {
		const { runbook } = await import('../../operations/runbook.ts');
		await print(runbook(plan));
		return 0;
	}
	if (flags.cluster === plan.cluster.id) {
		const { demandUniqueId } = await import('../../operations/run/known-clusters.ts');
		await demandUniqueId(plan.cluster);
	}
	const { executePlan } = await import('../../operations/run/execute-plan.ts');
	return withTerminalHost(flags, plan, host => executePlan(plan, runner, host));
}

/** Takes back the changes of a plan, by the route that it has stored. */
export async function undoChanges(flags: ResumeFlags, id: string): Promise<number> {
	const { journalOf } = await import('../../operations/run/plans.ts');
	const plan = planUndo(await journalOf(id), Date.now());
	return runPlan(plan, await runnerOfChanges(plan, flags), flags);
}

async function runnerOfChanges({ cluster }: Plan, flags: ResumeFlags): Promise<PlanRunner> {
	const hostSecrets = flags.hosts === undefined ? {} : await hostSecretsOf(flags.hosts);
	return { ...runnerOf({ connection: { name: cluster.name, endpoints: [] }, secrets: {} }, flags), hostSecrets };
}

export function undoCommand(id: string, flags: Pick<ResumeFlags, 'hosts' | 'sudoPasswordFile'>): string {
	const hosts = flags.hosts === undefined ? [] : ['--hosts', flags.hosts];
	return localCommand(['quorum', 'plan', 'undo', id, ...hosts, ...sudoOptions(flags), '--unlock']);
}

async function hostSecretsOf(hostsFile: string) {
	const { readHosts } = await import('../../operations/run/recover/recover.ts');
	return (await readHosts(hostsFile)).secrets;
}

export async function resume(flags: OperationFlags & { readonly hosts?: string }, id: string): Promise<number> {
	const { journalOf } = await import('../../operations/run/plans.ts');
	const { resumePlan } = await import('../../operations/run/execute-plan.ts');
	const journal = await journalOf(id);
	const { plan } = journal;
	if (isInterruptedRollout(journal)) {
		const runner = await runnerOfChanges(plan, flags);
		return withTerminalHost(flags, plan, host => resumePlan(id, runner, host));
	}
	if (isPlanOfChanges(plan)) {
		const undo = t('To undo what it has changed, run: {0}', undoCommand(plan.undoes ?? id, flags));
		throw new ExpectedError(
			[t('Plan {0} cannot be resumed. Diagnose again, and create a new plan.', id), undo].join('\n'),
		);
	}
	if (isForApiServer(plan) || (plan.execContext !== undefined && flags.connection === undefined)) {
		const runner = runnerOf(contextOf(await withKubeconfig(flags), plan), flags);
		return withTerminalHost(flags, plan, host => resumePlan(id, runner, host)).catch(withNextStep);
	}
	const named = flags.connection ?? (plan.cluster.name === '' ? undefined : plan.cluster.name);
	const enter = plan.hosts ? enterWithoutEndpoints : enterOf;
	const entered = await enter({ ...flags, ...(named !== undefined && { connection: named }) });
	const hostSecrets = flags.hosts === undefined ? {} : await hostSecretsOf(flags.hosts);
	return withTerminalHost(flags, plan, host => resumePlan(id, { ...runnerOf(entered, flags), hostSecrets }, host));
}

function runnerOf({ connection, secrets }: Entered, { unlock }: OperationFlags) {
	const opened: Connection = unlock ? { ...connection, access: 'operations' } : connection;
	return { connection: opened, secrets };
}

/** Runs one plan of `quorum fix`, which goes on after it. `isResumable`: `quorum plan resume` has the access that it needs. */
export async function executeFix(
	plan: Plan,
	runner: PlanRunner,
	flags: ResumeFlags,
	isResumable: boolean,
): Promise<PlanEnd> {
	const { executePlan } = await import('../../operations/run/execute-plan.ts');
	const host = terminalPlanHost(flags);
	try {
		const end = await executePlan(plan, { ...runner, ...runnerOf(runner, flags) }, host);
		if (end.outcome !== 'refused') {
			const needsNewPlan = !isResumable && (end.outcome === 'failed' || end.outcome === 'cancelled');
			await reportEnd(needsNewPlan ? { ...end, isOutdated: true } : end, plan, flags, host);
		}
		return end;
	} finally {
		host.done();
	}
}

async function withTerminalHost(
	flags: ResumeFlags,
	plan: Plan,
	walk: (host: TerminalPlanHost) => Promise<PlanEnd>,
): Promise<number> {
	const host = terminalPlanHost(flags);
	try {
		return await reportEnd(await walk(host), plan, flags, host);
	} finally {
		host.done();
	}
}

/** The command as the user can run it, without a password or token. */
export function resumeCommand(id: string, given: ResumeFlags): string {
	return localCommand(['quorum', 'plan', 'resume', id, ...resumedOptions(given), ...sudoOptions(given)]);
}

/** For a plan of an earlier command. A restore has changed the ID of the cluster since, but its plan has the old one. */
export function resumeWith(flags: ResumeFlags): (plan: Plan) => string {
	const unlocked = { ...flags, unlock: true };
	return ({ id, cluster }) => resumeCommand(id, flags.yes ? { ...unlocked, cluster: cluster.id } : unlocked);
}

async function printStepsAfter(plan: Plan): Promise<void> {
	const { stepsAfterPlan } = await import('../../operations/recovery/steps-after-plan.ts');
	const lines = actionLines(stepsAfterPlan(plan), false, shownCommands).map(
		({ indent, label, text }) => indent + label + text,
	);
	if (lines.length > 0) {
		await printLines(['', t('After the plan'), ...lines]);
	}
}

/** Returns the exit code. */
async function reportEnd(end: PlanEnd, plan: Plan, flags: ResumeFlags, host: TerminalPlanHost): Promise<number> {
	switch (end.outcome) {
		case 'completed':
			if (end.freedBytes !== undefined) {
				notify(freedInWords(end.freedBytes));
			}
			await offerUndo(plan, flags);
			await printStepsAfter(plan);
			return 0;
		case 'put-back':
			notify(t('Stopped at step "{0}": {1}', end.stopped.title, end.reported), ...describeTrialStop(end));
			if (plan.rollout !== undefined && (end.hasKept || end.failures.length > 0)) {
				notify(t('To put the other nodes back too, run: {0}', undoCommand(plan.id, flags)));
			}
			return 1;
		case 'refused':
			notify(t('No changes were made.'));
			return 2;
		default:
			if (plan.undoes !== undefined && end.isOutdated) {
				notify(
					t('Stopped at step "{0}": {1}', end.stopped.title, end.reported),
					...describeManualUndo(plan, end.stopped),
				);
				return 1;
			}
			notify(
				t('Stopped at step "{0}": {1}', end.stopped.title, end.reported),
				end.isOutdated
					? newPlanAdvice(plan, flags)
					: t(
							'To continue, run: {0}',
							plan.undoes === undefined
								? resumeCommand(plan.id, flags) + (host.hasAskedFor(end.stopped) ? ' --by-hand-done' : '')
								: undoCommand(plan.undoes, flags),
						),
				...(end.wayBack ? [wayBackHeading(), ...end.wayBack.map(line => `  ${line}`)] : []),
			);
			return 1;
	}
}

async function offerUndo(plan: Plan, flags: ResumeFlags): Promise<void> {
	if (plan.rollout !== undefined) {
		notify(t('To undo, run: {0}', undoCommand(plan.id, flags)));
	}
	const { findKeyCall } = await import('../../operations/keys/undo-plan.ts');
	if (findKeyCall(plan)) {
		notify(t('To undo, run: {0}', commandAfterPlan(['keys', 'undo', plan.id], plan, flags)));
	}
}

function newPlanAdvice(plan: Plan, flags: ResumeFlags): string {
	return plan.createdBy
		? t('To continue with a new plan, run: {0}', commandAfterPlan(plan.createdBy, plan, flags))
		: t('To continue, create a new plan with the command that created this one.');
}

function commandAfterPlan(words: readonly string[], { cluster }: Plan, { hosts: _, ...flags }: ResumeFlags): string {
	// A resumed plan finds its connection by itself.
	const connection = flags.connection ?? (cluster.name === '' ? undefined : cluster.name);
	return localCommand([
		'quorum',
		...words,
		...resumedOptions({ ...flags, ...(connection !== undefined && { connection }) }),
	]);
}

/** The current state of the cluster, from read-only calls. Says if its members differ. */
export async function queryState(flags: OperationFlags): Promise<ClusterState> {
	const state = await enterOf(flags)
		.then(entered => lookAt(entered, flags, false))
		.catch(withNextStep);
	notifyDifferences(state.comparison?.differences ?? []);
	return state;
}

/** For a command that has read from one member, such as the value of `key`. Returns its exit code. */
export async function reportDifferences({ connection, secrets }: Entered, key?: string): Promise<number> {
	const { findDifferences } = await import('../../operations/run/cluster-state.ts');
	const differences = await findDifferences(connection, secrets, key);
	notifyDifferences(differences);
	return differences.length === 0 ? 0 : 1;
}

function notifyDifferences(differences: readonly Difference[]): void {
	if (differences.length > 0) {
		const advice = t('The result depends on the member that responds. Run `quorum diagnose`.');
		notify(...differences.map(({ message }) => message), advice);
	}
}

async function lookAt(
	{ connection, secrets }: Entered,
	{ timeout, route }: OperationFlags,
	comparesData: boolean,
): Promise<ClusterState> {
	if (route === 'exec' && !connection.usesExec) {
		throw new ExpectedError(t('--route exec requires --kubeconfig or --context.'));
	}
	if (connection.usesExec && route === undefined) {
		notify(t('No client certificate of etcd is given, so Quorum runs etcdctl in the etcd pods.'));
	}
	const { readClusterState } = await import('../../operations/run/cluster-state.ts');
	const host = terminalHost();
	try {
		return await readClusterState(connection, secrets, timeout, host.signal, { comparesData, tell: notify });
	} finally {
		host.done();
	}
}
