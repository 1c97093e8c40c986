import { explainLog, type LogExplanation, type LogReason } from '../../logs/explain.ts';
import { isNoise } from '../../logs/noise.ts';
import type { HostComponent, HostLog, HostState } from '../../model/host.ts';
import { findFailedLaunch } from './failed-launch.ts';
import { agentOf, filesOf } from './machine.ts';

const nothing: LogExplanation = { reasons: [] };

/** The times of files have whole seconds. */
const roundingMs = 1000;

/** A start that fails can leave only a few lines after those of a run that was stopped. */
const linesAfterStop = 3;

/** No kubelet stops a unit, and its state says more about a stop than its log. */
const stopsOfEtcd: readonly string[] = ['etcd-stopped-after-start', 'etcd-unit-stopped'];

/** No component of a node stops because a workload, a webhook, a client or the kubelet of another node fails. */
function isVital({ layer, target, isOfClient }: LogReason): boolean {
	return layer !== 'workloads' && target !== 'webhook' && target !== 'kubelet' && !isOfClient;
}

/** What the lines of one run show about the component itself. */
export function explainRun(lines: readonly string[], component: string, name = component): LogExplanation {
	const { reasons, ...rest } = explainLog(lines, component, name);
	const lastError = findErrorBeforeRelease(lines, component);
	return lastError === undefined
		? { ...rest, reasons: reasons.filter(isVital) }
		: {
				lastError,
				ending: 'error',
				reasons: reasons.filter(each => isVital(each) && !each.id.startsWith('lease-lost')),
			};
}

/** A leader that fails gives up its lease, and its last line says only that. */
function findErrorBeforeRelease(lines: readonly string[], component: string): string | undefined {
	if (!/leader ?election lost/i.test(lines.at(-1) ?? '') || lines.some(line => /failed to renew lease/i.test(line))) {
		return undefined;
	}
	const { lastError } = explainLog(lines.slice(-linesAfterStop, -1), component, component);
	return lastError === undefined || isNoise(lastError) ? undefined : lastError;
}

/** Someone has stopped the unit, and systemd has killed a process that took too long. It calls such a unit failed. */
export function hasStopTimedOut({ unit, process, log }: HostComponent): boolean {
	const last = log?.lines.findLast(line => !line.includes(': Consumed ')) ?? '';
	return !process && unit?.active === 'failed' && unit.result === 'timeout' && last.includes(' systemd[1]: Stopped ');
}

/** What the log of a component says about its present state. A run from before the last change or start does not count. */
export function explainLastRun(component: HostComponent, state: HostState): LogExplanation {
	const { process, supervisor } = component;
	const log = component.log && process ? withoutRenewed(component.log, state) : component.log;
	const explain = (lines: readonly string[]): LogExplanation => explainRun(lines, component.component);
	if (!log) {
		return nothing;
	}
	if (hasStopTimedOut(component)) {
		return { reasons: [], ending: 'signal' };
	}
	if (supervisor === 'service') {
		const whole = explain(findFailedLaunch(component, state)?.lines ?? log.lines);
		const last: LogExplanation =
			whole.ending === 'signal' ? { ...explain(log.lines.slice(-linesAfterStop)), ending: 'signal' } : whole;
		return { ...last, reasons: last.reasons.filter(({ id }) => !stopsOfEtcd.includes(id)) };
	}
	const changes = filesOf(component, state).map(({ modifiedAt }) => modifiedAt);
	const since = Math.max(agentOf(state)?.process?.startedAt ?? 0, ...changes.filter(time => time <= state.now));
	if (!process && (log.writtenAt ?? Infinity) + roundingMs < since) {
		return nothing;
	}
	const latest = explain(log.lines);
	// In a crash loop, the present run may not have reached its error yet.
	const isRepeated = process !== undefined && process.startedAt - since > 10_000 && latest.reasons.length === 0;
	const mayRepeat = isRepeated && state.now - process.startedAt < 60_000 && !waitsOnlyForEtcd(component);
	const previous = mayRepeat ? explain(log.previous) : nothing;
	return previous.ending === 'error' ? previous : latest;
}

/** A program that runs logs an expired certificate again and again. If it has not done so since a renewal, that has cured it. */
function withoutRenewed(log: HostLog, { certificates, now }: HostState): HostLog {
	const expired = log.lines.filter(line => line.includes('certificate has expired'));
	const lastError = readTimes(log, expired).at(-1) ?? NaN;
	const isRenewed = certificates.some(({ modifiedAt = 0 }) => lastError < modifiedAt && modifiedAt < now - presentMs);
	return isRenewed ? { ...log, lines: log.lines.filter(line => !expired.includes(line)) } : log;
}

/** The API server has completed its start, and passes all its checks but those of etcd. */
export function waitsOnlyForEtcd({ health }: HostComponent): boolean {
	return health?.outcome === 'failing' && health.detail.split('\n').every(line => line.startsWith('[-]etcd'));
}

const shortRunMs = 10_000;
/** Other threads can still log after the error. */
const linesAtExit = 8;

/** The kubelet can exit after an ordinary error, without a word. That it has ended more than one run shows that it is the reason. */
export function finalError({ component, process, log }: HostComponent, { now }: HostState): string | undefined {
	const lines = process && now - process.startedAt > shortRunMs ? [] : (log?.lines ?? []);
	const runs = Map.groupBy(lines, readPid);
	[undefined, String(process?.pid)].forEach(pid => runs.delete(pid));
	const errors = [...runs.values()].slice(-3).flatMap(run => {
		const texts = run.slice(-linesAtExit).map(line => explainLog([line], component, component).lastError);
		return texts.findLast(text => text !== undefined && !isNoise(text)) ?? [];
	});
	return errors.findLast((error, index) => errors.indexOf(error) < index);
}

/** In a line of klog, or of the journal of etcd. */
export function readPid(line: string): string | undefined {
	return (/\b[IWEF]\d{4} \S+ +(\d+) /.exec(line) ?? /^\S+ \S+ etcd\[(\d+)\]: /.exec(line))?.[1];
}

/** A program tries a connection again at least every 10 s. Quorum default. */
export const presentMs = 30_000;

/** The lines that show what a running program does now. Its last error can be the last line for days. */
export function presentLines({ log }: HostComponent, { now }: HostState, after = 0): string[] {
	const times = log ? readTimes(log, log.lines) : [];
	const first = times.findIndex(time => time >= Math.max(now - presentMs, after));
	return log && first >= 0 ? log.lines.slice(first) : [];
}

/** The times of some lines of a log, in milliseconds since 1970; NaN for a line without one. */
export function readTimes({ lines: all, writtenAt }: HostLog, lines: readonly string[]): number[] {
	const last = all.findLast(line => !Number.isNaN(timeOf(line))) ?? '';
	// The date of the file gives the year and the time zone, which klog leaves out.
	const offset = writtenAt === undefined || !/^[IWEF]/.test(last) ? 0 : writtenAt - timeOf(last);
	return lines.map(line => timeOf(line) + offset);
}

function timeOf(line: string): number {
	const [, month, day, time] = /^[IWEF](\d\d)(\d\d) (\S+)/.exec(line) ?? [];
	const stamp = time === undefined ? /^\d{4}-\S+/.exec(line)?.[0] : `2000-${month}-${day}T${time}Z`;
	return Date.parse(stamp ?? '');
}
