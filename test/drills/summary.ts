import { textTable } from '../../src/base/text-table.ts';
import type { Change, Drill } from './drill.ts';
import { scores, type Score } from './score.ts';

/** By access, the fullest last. */
export type Scores = Readonly<Record<string, Score>>;

function describeChange({ kind, target, change, hosts }: Change): string {
	return `${kind} ${target}: ${change} on ${hosts.join(', ')}`;
}

export function describeDrill({ faults, activity }: Drill): string {
	return activity === undefined ? faults.map(describeChange).join(' and ') : `no fault: ${activity}`;
}

/** A row for each access, and the counts of the fullest one as the last line. */
export function summarize(all: readonly Scores[]): string[] {
	const accesses = Object.keys(all[0] ?? {});
	const count = (access: string | undefined, score: Score) => all.filter(each => each[access ?? ''] === score).length;
	const columns = [...scores, 'calm'] as const;
	const rows = accesses.map(access => [access, ...columns.map(score => String(count(access, score)))]);
	return [
		...textTable([['access', ...columns], ...rows]),
		scores.map(score => `${count(accesses.at(-1), score)} ${score}`).join(', '),
	];
}

/** One access of a drill, replayed with the recording of the healthy lab as its baseline. */
export interface Compared {
	readonly access: string;
	readonly score: Score;
	readonly hasFault: boolean;
	readonly hasChangeOfFault: boolean;
	readonly hasObjects: boolean;
}

/** `named`: right, or among the three changes. */
export function summarizeCompared(all: readonly Compared[]): string[] {
	const served = all.filter(({ access, hasObjects }) => access === 'kubeconfig' && hasObjects);
	const groups = [...Map.groupBy(all, ({ access }) => access), ['kubeconfig, API up', served] as const];
	const columns = [...scores, 'calm'] as const;
	const toRow = ([access, some]: (typeof groups)[number]) => {
		const named = some.filter(each => each.score === 'right' || each.hasChangeOfFault);
		const counts = columns.map(score => String(some.filter(each => each.score === score).length));
		return [access, ...counts, `${named.length} of ${some.filter(({ hasFault }) => hasFault).length}`];
	};
	const rows = groups.filter(([, some]) => some.length > 0).map(toRow);
	return textTable([['with the earlier state', ...columns, 'named'], ...rows]);
}
