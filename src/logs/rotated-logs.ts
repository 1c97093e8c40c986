import type { LogDigest, LogMessage } from '../model/log-facts.ts';
import { ruleNamed } from './rules/lookup.ts';
import { turnOfYearMs } from './time/message-times.ts';

/** Marks the lines of a file as outdated if another file of the same log contains a successful start after them. */
export function acrossRotations(logs: readonly LogDigest[]): LogDigest[] {
	const started = logs.filter(({ groups }) => groups.some(({ line }) => ruleNamed(line)?.phase === 'ready'));
	return logs.map(log =>
		started.some(other => isSameLog(other, log) && startsAfter(other, log))
			? // The later file says whether the program still runs.
				{ ...outdatedLog(log), isRunning: true }
			: log,
	);
}

/** Files such as `1.log` and `2.log` can also be those of different members. */
function isSameLog(a: LogDigest, b: LogDigest): boolean {
	const agreeIn = (key: 'program' | 'memberId'): boolean => (a[key] ?? b[key]) === (b[key] ?? a[key]);
	const isRotated = a.document !== b.document && partsOf(a.document).name === partsOf(b.document).name;
	return isRotated && agreeIn('program') && agreeIn('memberId');
}

/** The times in the lines decide. Tools number their files in both directions, so names count only without times. */
function startsAfter(started: LogDigest, log: LogDigest): boolean {
	const start = started.tail?.findLast(({ phase }) => phase === 'ready');
	const end = log.tail?.findLast(({ time, clock }) => (time ?? clock) !== undefined);
	const laterMs = start && end && findDistance(end, start);
	return laterMs === undefined || laterMs === 0 ? follows(started.document, log.document) : laterMs > 0;
}

/** In milliseconds. Undefined if the times of the messages cannot be compared. */
function findDistance(from: LogMessage, to: LogMessage): number | undefined {
	if (from.time !== undefined && to.time !== undefined) {
		return to.time - from.time;
	}
	const distance = (to.clock ?? Number.NaN) - (from.clock ?? Number.NaN);
	return Math.abs(distance) < turnOfYearMs ? distance : undefined;
}

/** The log with all its errors as history. */
function outdatedLog({
	ending: _ending,
	missedPeers: _missedPeers,
	unreadFrom: _unreadFrom,
	...log
}: LogDigest): LogDigest {
	const outdated = <T>(all: readonly T[] = []) => all.map(each => ({ ...each, isBeforeStart: true as const }));
	const [groups, otherErrors, tail] = [outdated(log.groups), outdated(log.otherErrors), outdated(log.tail)];
	return { ...log, groups, otherErrors, tail, retriedErrors: [], lastErrors: [] };
}

/** `a.log` follows `a.log.1.gz`, which follows `a.log.2.gz`. The kubelet counts upward: `1.log` follows `0.log`. */
function follows(later: string, earlier: string): boolean {
	const [a, b] = [partsOf(later), partsOf(earlier)];
	return (a.restart - b.restart || b.age - a.age) > 0;
}

function partsOf(path: string) {
	const [whole = '', restart = '0', rotation = ''] =
		/(?:(?<=^|[/\\])(\d+))?\.log(?:[.-](\d[\d-]*))?(?:\.gz|\.zst)?$/.exec(path) ?? [];
	// A date says only that the file is older than the current one.
	const age = rotation.length < 4 ? Number(rotation) : 1000;
	return { name: path.slice(0, path.length - whole.length), restart: Number(restart), age };
}
