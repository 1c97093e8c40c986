import { readDenial } from '../../logs/denial.ts';
import { digestOwnLog, explainError, type LogReason } from '../../logs/explain.ts';
import { isNoise } from '../../logs/noise.ts';
import { findRecurringErrors, type RecurringError } from '../../logs/recurring-errors.ts';
import { findMessageTimes, type Collection } from '../../logs/time/message-times.ts';
import { memoize } from '../../base/memoize.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { presentMs } from './last-log.ts';
import { componentIn } from './machine.ts';
import { isBackOffOf } from './runs.ts';

/**
 * `access`: the API server does not accept the component, so it does no work. `fault`: a rule knows that something is
 * broken. `lasting`: an error that goes on, whose effect is not known. `other`: it matters only if something else shows that
 * the component does no work.
 */
export type ErrorWeight = 'access' | 'fault' | 'lasting' | 'other';

export interface OngoingError extends RecurringError {
	readonly weight: ErrorWeight;
}

/** Quorum default: an API server denies requests until it has read the roles, and its clients log that for a while. */
export const rolesMs = 40_000;
/** A start or an election is over after this time. Quorum default. */
const lastingMs = 30_000;

/** The errors that the running process keeps logging, those that weigh most first. */
export const findOngoingErrors = memoize((one: HostComponent, state: HostState): OngoingError[] => {
	const { component, process, log } = one;
	if (!process || !log) {
		return [];
	}
	const serverStart = serverStartIn(state);
	const since = Math.max(process.startedAt - 1000, component === 'etcd' ? 0 : serverStart);
	const errors = weighErrors(log.lines, component, { now: state.now, writtenAt: log.writtenAt, since });
	const isWarmingUp = state.now - serverStart < rolesMs;
	// The history of a component that runs again shows whether it keeps ending.
	const hasStarted = (line: string): boolean =>
		state.components.some(each => each.process !== undefined && isBackOffOf(each.component, line));
	return errors.filter(
		({ reason, line }) => !(isWarmingUp && reason?.id === 'api-server/forbidden') && !hasStarted(line),
	);
});

/** What the clients of the API server on a host logged before this time is over. */
export function serverStartIn(state: HostState): number {
	return componentIn(state, 'kube-apiserver')?.process?.startedAt ?? 0;
}

/** `findOngoingErrors` for the log of a pod. Errors about applications, and about servers that the component can do without, are left out. */
export function weighErrors(
	lines: readonly string[],
	component: string,
	collection: Collection & { readonly now: number; readonly since?: number },
): OngoingError[] {
	const ranks: Readonly<Record<ErrorWeight, number>> = { access: 0, fault: 1, lasting: 2, other: 2 };
	return findRecurringErrors(lines, { ...collection, program: component, name: component })
		.filter(
			error =>
				!error.isFatal &&
				(isDenied(error, component) || isOwn(error) || isRefusedDuty(error) || readDenial(error.line, component)),
		)
		.map(error => ({ ...error, weight: weigh(error, component, collection.now) }))
		.sort((a, b) => ranks[a.weight] - ranks[b.weight]);
}

function isOwn({ layer, reason }: RecurringError): boolean {
	const { target, isSymptom } = reason ?? {};
	// A kubelet that does not respond has its own cause.
	const isOptional = target === 'webhook' || target === 'registry' || (target === 'kubelet' && isSymptom);
	return layer !== 'workloads' && layer !== 'admission' && !isOptional;
}

/** A webhook or a policy can also reject the lease or the node status. */
function isRefusedDuty({ layer, line }: RecurringError): boolean {
	return layer === 'admission' && isAboutDuty(line);
}

function weigh(error: RecurringError, component: string, now: number): ErrorWeight {
	const { reason, first = now, last = now } = error;
	const isClient = component !== 'kube-apiserver' && component !== 'etcd';
	if (isClient && (isRefused(reason) || isDenied(error, component))) {
		return now - last <= presentMs ? 'access' : 'other';
	}
	const isKnown = reason !== undefined && !reason.isSymptom && (!reason.isInferred || reason.layer === 'host');
	if (readDenial(error.line, component) && last - first >= lastingMs) {
		return 'lasting';
	}
	if (!isOwn(error) || last - first < lastingMs) {
		return 'other';
	}
	// The probes and the tests of connections judge a server that does not respond.
	const isOfOthers = reason?.isSymptom === true || reason?.isOfClient === true;
	return isKnown ? 'fault' : error.isMild || isOfOthers ? 'other' : 'lasting';
}

/** A server that does not respond is a fault of that server or of the path to it. */
function isRefused(reason: LogReason | undefined): boolean {
	return reason?.target === 'api-server' && ['host', 'setup', 'kubelet'].includes(reason.layer) && !reason.isSymptom;
}

/** A healthy kubelet, and the service accounts of controllers, are also denied some requests. */
function isDenied({ reason, line }: RecurringError, component: string): boolean {
	const isEssential = line.includes(`"system:${component}"`) || line.includes('cannot get resource "leases"');
	return reason?.id === 'api-server/forbidden' && isEssential;
}

/** The scheduler logs a failed connection only at its start, and then waits. Only for a run that has never become ready. */
export function findStartError(
	lines: readonly string[],
	component: string,
	{ since = 0, ...collection }: Collection & { readonly since?: number } = {},
): LogReason | undefined {
	const messages = digestOwnLog(lines, component).tail ?? [];
	const { times, isAbsolute } = findMessageTimes(messages, collection);
	return messages
		.filter((_, index) => !isAbsolute || (times[index] ?? since) >= since)
		.filter(({ level, text }) => level !== 'info' && !isNoise(text))
		.map(({ text }) => explainError(text, component))
		.findLast(reason => reason?.target === 'api-server' && !reason.isSymptom && reason.id !== 'api-server/forbidden');
}

/** Whether an error is about the lease or the node status, which show that a component works, and is no mere delay. */
export function isAboutDuty(line: string): boolean {
	return (
		/\blease\b|leader election|node status|register node/i.test(line) &&
		!/timed? ?out\b(?!=)|deadline|etcdserver/i.test(line)
	);
}
