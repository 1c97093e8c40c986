import { findingsOf, type CheckVerdict, type Report } from '../engine/diagnose.ts';
import { jsonReportOf } from '../report/json.ts';
import { nothingFound } from '../report/nothing-found.ts';
import type { Answer } from './bounded.ts';
import { dataNotice } from './tool.ts';

/**
 * A shorter JSON report for assistants, with the cluster first. `verdicts` contains only failed checks, most severe first;
 * `notChecked` contains each reason why checks could not run once, with the number of these checks.
 */
export function reportAnswer(report: Report, quorum: string): Answer {
	const worstFirst = findingsOf(report).map(({ check }) => check);
	const byKind = Map.groupBy(report.verdicts, ({ verdict }) => verdict.kind);
	const of = (kind: CheckVerdict['verdict']['kind']) => byKind.get(kind) ?? [];
	const failed = of('failed').toSorted((a, b) => worstFirst.indexOf(a.check) - worstFirst.indexOf(b.check));
	const { cluster, summary, ...rest } = jsonReportOf({ ...report, verdicts: failed }, quorum);
	const reasonOf = ({ verdict }: CheckVerdict) => (verdict.kind === 'unknown' ? verdict.reason : '');
	return {
		cluster,
		summary: summary ?? (failed.length === 0 ? nothingFound(report) : undefined),
		notice: dataNotice,
		...rest,
		notChecked: [...Map.groupBy(of('unknown'), reasonOf)].map(([reason, verdicts]) => ({
			reason,
			count: verdicts.length,
		})),
		counts: {
			failed: failed.length,
			passed: of('passed').length,
			notApplicable: of('notApplicable').length,
			unknown: of('unknown').length,
		},
	};
}
