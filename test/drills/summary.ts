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
