import { classifyHistory, type History } from '../../model/history.ts';
import type { HostComponent, HostLog, HostState } from '../../model/host.ts';
import { findOutdatedFiles } from './changes.ts';
import { explainRun, finalError, readPid, readTimes } from './last-log.ts';
import { agentOf } from './machine.ts';

/** Of these, one instance works, and the others wait for its lease. */
export const leaseHolders: readonly string[] = ['kube-controller-manager', 'kube-scheduler'];

/** The probe of these passes only after their start is complete. */
const withReadiness = ['etcd', 'kube-apiserver'];
/** The time for such a start. Quorum default. */
const startMs = 60_000;
/** A standby fails only once it gets the lease, for which it can wait this long. Quorum default. */
export const standbyMs = 60_000;
/** A run that begins this soon after a change or a boot is the first one. */
const firstRunMs = 15_000;
/** The kubelet waits this long after the third failure in a row. */
const repeatedBackOffSeconds = 20;

export interface EndedRun {
	readonly lines: readonly string[];
	/** The times of its first and last line; NaN if they are not known. */
	readonly first: number;
	readonly last: number;
}

/** The last run that has ended. */
export function findEndedRun({ component, supervisor, process, log }: HostComponent): EndedRun | undefined {
	if (!log) {
		return undefined;
	}
	if (supervisor === 'service') {
		const pid = log.lines.map(readPid).findLast(each => each !== undefined && each !== String(process?.pid));
		return makeRun(log, pid === undefined ? [] : log.lines.filter(line => readPid(line) === pid));
	}
	// The log is read after the list of processes.
	const isLatest = !process || explainRun(log.lines, component).ending === 'error';
	const run = makeRun(log, isLatest ? log.lines : log.previous);
	const kept = log.runs?.at(isLatest ? -1 : -2);
	return run && { ...run, first: Math.min(run.first, kept?.first ?? Infinity) };
}

function makeRun(log: HostLog, lines: readonly string[]): EndedRun | undefined {
	const times = readTimes(log, lines).filter(time => !Number.isNaN(time));
	return lines.length > 0 ? { lines, first: times[0] ?? NaN, last: times.at(-1) ?? NaN } : undefined;
}

/** Whether a run of a controller got its lease. A long log no longer shows that, nor its start. */
export function hadLease(lines: readonly string[]): boolean {
	const has = (pattern: RegExp): boolean => lines.some(line => pattern.test(line));
	return has(/successfully acquired lease/i) || !has(/Generated self-signed cert|attempting to acquire leader lease/i);
}

/** What the probe says in this second, and the time before which an end had another reason: a change, a boot or an outage. */
export interface Present {
	readonly works: boolean;
	readonly since: number;
}

/** Only the ends that a component is to blame for count: those with an error of its own, and those that the kubelet calls failures. */
export function readHistory(one: HostComponent, state: HostState, { works, since }: Present): History {
	const { component, process, unit, log } = one;
	const lives = { now: works ? 'working' : process ? 'running' : 'ended', lastStart: process?.startedAt } as const;
	const run = findEndedRun(one);
	const { reasons, ending } = explainRun(run?.lines ?? [], component);
	const isKnown = reasons.some(({ isSymptom }) => !isSymptom);
	const hasError = ending === 'error' || (one.supervisor === 'service' && finalError(one, state) !== undefined);
	const isDelayed = findBackOffSeconds(one, state, since) >= repeatedBackOffSeconds;
	if (!run || !(run.last >= since) || !(hasError || isDelayed) || (reasons.length > 0 && !isKnown)) {
		return classifyHistory({ ...lives, ends: 0 }, state.now);
	}
	// A run with the former files says nothing against one that works with the new ones.
	const hadOldFiles = findOutdatedFiles(one, state, run.first).length > 0;
	const lifeMs = run.last - run.first;
	const ageMs = state.now - (process?.startedAt ?? state.now);
	const isStandby = leaseHolders.includes(component) && hasError && hadLease(run.lines) && !hadLease(log?.lines ?? []);
	const hasGotFurther = ageMs > 2 * lifeMs + 1000 || (withReadiness.includes(component) && lifeMs < startMs);
	if (works && (hadOldFiles || (hasGotFurther && !isStandby))) {
		return classifyHistory({ ...lives, ends: 1, lastEnd: run.last }, state.now);
	}
	const counted = (log?.attempt ?? unit?.restarts ?? 2) + (process ? 0 : 1);
	// An error of the configuration recurs when this instance gets the lease again.
	const isRepeated = isDelayed || (counted > 1 && run.first - since > firstRunMs) || (isStandby && isKnown);
	return classifyHistory(
		{
			...lives,
			ends: isRepeated ? counted : 1,
			endsSeen: isRepeated ? 2 : 1,
			lastEnd: run.last,
			lastLifeMs: isStandby ? Math.max(lifeMs, standbyMs) : lifeMs,
			isBackingOff: isDelayed,
		},
		state.now,
	);
}

/** Whether the kubelet says in this line that it waits before it starts the component again. */
export function isBackOffOf(component: string, line: string): boolean {
	return line.includes(` restarting failed container=${component} `);
}

/** The kubelet waits at most five minutes, so an older line is about an earlier loop. */
const backOffLineMs = 330_000;

/** The last delay of the kubelet before it starts a pod again; 0 if there is none. */
function findBackOffSeconds(
	{ component, supervisor, process }: HostComponent,
	state: HostState,
	since: number,
): number {
	const log = supervisor === 'static-pod' ? agentOf(state)?.log : undefined;
	const line = log?.lines.findLast(each => isBackOffOf(component, each));
	const [time = NaN] = log && line ? readTimes(log, [line]) : [];
	const [, minutes = 0, seconds = 0] = /back-off (?:(\d+)m)?(\d+)s/.exec(line ?? '') ?? [];
	const isCurrent = time >= Math.max(since, (process?.startedAt ?? state.now) - backOffLineMs);
	return isCurrent ? Number(minutes) * 60 + Number(seconds) : 0;
}
