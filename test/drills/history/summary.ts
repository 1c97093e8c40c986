import { textTable } from '../../../src/base/text-table.ts';
import { outcomes, type Outcome } from './judge.ts';
import type { HistoryDrill } from './run-history.ts';

export function describeHistory({ shape, past, fault, action, outcome, violations }: HistoryDrill): string {
	const harms = violations.map(({ kind, text }) => `\n    ${kind}: ${text}`);
	return `${outcome}: ${shape}; ${past.join(', ')}; then ${fault}; ${action}${harms.join('')}`;
}

/** A row for each action, and the counts of all drills as the last line. */
export function summarizeHistories(drills: readonly HistoryDrill[]): string[] {
	const count = (some: readonly HistoryDrill[], outcome: Outcome) =>
		some.filter(each => each.outcome === outcome).length;
	const rows = [...Map.groupBy(drills, ({ action }) => action)].map(([action, some]) => [
		action,
		...outcomes.map(outcome => String(count(some, outcome))),
	]);
	const kinds = drills.flatMap(({ violations }) => [...new Set(violations.map(({ kind }) => kind))]);
	const harms = [...Map.groupBy(kinds, kind => kind)].map(([kind, some]) => `${kind} ${some.length}`);
	return [
		...textTable([['action', ...outcomes], ...rows.sort()]),
		`Drills with an approved loss: ${drills.filter(({ namedLosses }) => namedLosses.length > 0).length}`,
		`Drills by their harm: ${harms.sort().join(', ') || 'none'}`,
		outcomes.map(outcome => `${count(drills, outcome)} ${outcome}`).join(', '),
	];
}
