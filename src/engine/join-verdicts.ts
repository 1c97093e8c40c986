import type { Verdict } from '../model/finding.ts';
import type { CheckVerdict, Report } from './report.ts';

const kindsByWeight: readonly Verdict['kind'][] = ['failed', 'unknown', 'passed', 'notApplicable'];

/** Adds the results of runs that have no causes, such as those of lint. Each check keeps one verdict: its worst. */
export function joinVerdicts(report: Report, others: readonly Omit<Report, 'causes'>[]): Report {
	if (others.length === 0) {
		return report;
	}
	const all = [report, ...others];
	const byCheck = Map.groupBy(
		all.flatMap(({ verdicts }) => verdicts),
		({ check }) => check,
	);
	const crashed = all.flatMap(each => each.crashed ?? []);
	const uncheckedFiles = all.flatMap(each => each.uncheckedFiles ?? []);
	return {
		...report,
		verdicts: [...byCheck.values()].map(own => own.reduce(joinTwo)),
		notes: [...new Set(all.flatMap(({ notes }) => notes))],
		...(crashed.length > 0 && { crashed }),
		...(uncheckedFiles.length > 0 && { uncheckedFiles }),
	};
}

function joinTwo(a: CheckVerdict, b: CheckVerdict): CheckVerdict {
	if (a.verdict.kind === 'failed' && b.verdict.kind === 'failed') {
		return { ...a, verdict: { ...a.verdict, findings: [...a.verdict.findings, ...b.verdict.findings] } };
	}
	return kindsByWeight.indexOf(b.verdict.kind) < kindsByWeight.indexOf(a.verdict.kind) ? b : a;
}
