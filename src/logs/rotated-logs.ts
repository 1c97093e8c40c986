import type { LogDigest } from '../model/log-facts.ts';
import { ruleNamed } from './rules/lookup.ts';

/** Marks the lines of a file as outdated if a later file of the same log contains a successful start. */
export function acrossRotations(logs: readonly LogDigest[]): LogDigest[] {
	const started = logs.filter(({ groups }) => groups.some(({ line }) => ruleNamed(line)?.phase === 'ready'));
	return logs.map(log =>
		started.some(
			later =>
				(later.program ?? log.program) === (log.program ?? later.program) && follows(later.document, log.document),
		)
			? // The later file says whether the program still runs.
				{ ...outdatedLog(log), isRunning: true }
			: log,
	);
}

/** The log with all its errors as history. */
export function outdatedLog({ ending: _ending, missedPeers: _missedPeers, ...log }: LogDigest): LogDigest {
	const outdated = <T>(all: readonly T[] = []) => all.map(each => ({ ...each, isBeforeStart: true as const }));
	const [groups, otherErrors, tail] = [outdated(log.groups), outdated(log.otherErrors), outdated(log.tail)];
	return { ...log, groups, otherErrors, tail, retriedErrors: [], lastErrors: [] };
}

/** `a.log` follows `a.log.1.gz`, which follows `a.log.2.gz`. The kubelet counts upward: `1.log` follows `0.log`. */
function follows(later: string, earlier: string): boolean {
	const [a, b] = [partsOf(later), partsOf(earlier)];
	return a.name === b.name && (a.restart - b.restart || b.age - a.age) > 0;
}

function partsOf(path: string) {
	const [whole = '', restart = '0', rotation = ''] =
		/(?:(?<=^|[/\\])(\d+))?\.log(?:[.-](\d[\d-]*))?(?:\.gz|\.zst)?$/.exec(path) ?? [];
	// A date says only that the file is older than the current one.
	const age = rotation.length < 4 ? Number(rotation) : 1000;
	return { name: path.slice(0, path.length - whole.length), restart: Number(restart), age };
}
