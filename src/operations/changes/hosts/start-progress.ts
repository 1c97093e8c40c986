import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { conditionOf, needsOf } from '../../../host/analysis/condition.ts';
import { explainLastRun, explainRun, finalError } from '../../../host/analysis/last-log.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import type { HostComponent, HostProcess, HostState } from '../../../model/host.ts';
import type { NodeService } from './node-action.ts';
import { longestShutdownMs } from './restart-script.ts';

/** `unsure`: more waiting shows nothing, so the diagnosis must judge. */
export type Progress = 'works' | 'starting' | 'unsure' | 'exited' | 'late';

/** A host after a restart. Times are by its clock. */
export interface StartView {
	readonly since: number;
	readonly state: HostState;
	/** The reading before `state`. */
	readonly earlier: HostState | undefined;
	/** The components that the change starts or restarts. */
	readonly restarted: readonly string[];
	/** Only for the component that contains the member of etcd. `hasLeader` is missing if it does not respond. */
	readonly member?: { readonly hadLeader: boolean; readonly hasLeader: boolean | undefined } | undefined;
}

/** The startup probes of kubeadm allow as long. */
export const startLimitMs = 250_000;
/** A kubelet that restarts beside an API server that hangs starts no pod for 2 minutes. */
const launchMs = 180_000;
/** Quorum defaults: for a process to show that it stays, and for a member to find its leader. */
const steadyMs = 5000;
const electionMs = 45_000;
/** Quorum default: how long a component gets that did not work before. */
const retryMs = 60_000;
/** The start of a process follows from the time of the boot, which has whole seconds. */
const roundingMs = 2000;

export function judgeStart(service: NodeService, view: StartView): Progress {
	const { state, since } = view;
	const one = componentIn(state, service.component);
	if (one && service.action !== 'none' && hasExited(one, view) && !mayBeTooEarly(one, view)) {
		return 'exited';
	}
	const process = one && (service.action === 'restart' ? newProcessOf(one, since) : one.process);
	const progress = one && process ? judgeProcess(one, state.now - process.startedAt, view) : 'starting';
	if (progress !== 'starting') {
		return progress;
	}
	const waitedMs = state.now - since;
	if (service.worked) {
		const limitMs = longestShutdownMs([service]) + (process ? startLimitMs : launchMs);
		return waitedMs > limitMs ? 'late' : 'starting';
	}
	const isBlocked = one && needsOf(one, state).some(need => ['down', 'failing'].includes(conditionOf(need, state)));
	return waitedMs > (isBlocked ? 2 * steadyMs : retryMs) ? 'unsure' : 'starting';
}

/** A program exits if it starts before one that it needs, as the controller manager does before the API server. It is started again. */
function mayBeTooEarly(one: HostComponent, { state, restarted }: StartView): boolean {
	return needsOf(one, state).some(({ component }) => restarted.includes(component));
}

function newProcessOf({ process }: HostComponent, since: number): HostProcess | undefined {
	return process && process.startedAt >= since - roundingMs ? process : undefined;
}

function judgeProcess(one: HostComponent, ageMs: number, { state, member }: StartView): Progress {
	const isReady = conditionOf(one, state) === 'works';
	if (!member) {
		return isReady && (one.health?.outcome === 'ok' || ageMs > steadyMs) ? 'works' : 'starting';
	}
	if (member.hasLeader) {
		// K3s and RKE2 have more to start than etcd.
		return isReady || one.component === 'etcd' ? 'works' : 'starting';
	}
	if (!member.hadLeader) {
		// It may wait for the others.
		return ageMs > 2 * steadyMs ? 'unsure' : 'starting';
	}
	if (ageMs > electionMs && member.hasLeader === false) {
		return 'late';
	}
	return ageMs > electionMs && isReady ? 'unsure' : 'starting';
}

/** One reading without a process proves nothing, because the process can start while the host is read. */
function hasExited(one: HostComponent, { state, earlier, since }: StartView): boolean {
	const before = earlier && componentIn(earlier, one.component);
	const wasAbsent = before !== undefined && !before.process && !one.process;
	if (one.supervisor === 'static-pod') {
		const runs = countRuns(one, since);
		const hasEnded = runs === 1 && wasAbsent && before.log?.source === one.log?.source;
		return runs > 1 || (hasEnded && explainLastRun(one, state).ending !== 'signal');
	}
	const formerPid = before && newProcessOf(before, since)?.pid;
	const isGone = wasAbsent && one.unit?.active !== 'activating' && state.now - since > 2 * steadyMs;
	return hasUnitFailed(one) || isGone || (formerPid !== undefined && formerPid !== one.process?.pid);
}

function countRuns({ log }: HostComponent, since: number): number {
	return log?.runs?.filter(({ first }) => first >= since).length ?? 0;
}

/** The restart has reset the result and the counter. */
function hasUnitFailed({ unit, process }: HostComponent): boolean {
	const { active, restarts = 0, result = 'success' } = unit ?? {};
	return active === 'failed' || restarts > 0 || (!process && active === 'activating' && result !== 'success');
}

const longestError = 500;

/** With the component's own error, if it has one. */
export function describeFailedStart(
	component: string,
	host: string,
	progress: Progress,
	{ state, since }: Pick<StartView, 'state' | 'since'>,
): string {
	const one = componentIn(state, component);
	const what =
		progress === 'exited'
			? t('{0} on {1} exited after its start.', component, host)
			: t('{0} on {1} did not become ready.', component, host);
	const error = one && findOwnError(one, state, since);
	return error ? `${what} ${t('Its error: {0}', withoutSecretsIn(error).slice(0, longestError))}` : what;
}

function findOwnError(one: HostComponent, state: HostState, since: number): string | undefined {
	// The next run can have begun, and not have reached the error yet.
	const previous = countRuns(one, since) > 1 ? explainRun(one.log?.previous ?? [], one.component) : undefined;
	const { reasons, lastError, ending } = previous?.ending === 'error' ? previous : explainLastRun(one, state);
	const logged =
		(ending === 'error' ? lastError : undefined) ?? reasons[0]?.line ?? finalError(one, state) ?? lastError;
	return logged ?? (one.process ? one.health?.detail : one.log?.lines.at(-1));
}
