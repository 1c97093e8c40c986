import { severities, type Finding, type Verdict } from '../model/finding.ts';
import type { Report } from './report-shape.ts';

export type { CheckVerdict, Refused, Report } from './report-shape.ts';

/** Adds why files were not read, or only in part. With any reason, the report is not a clean result. */
export function withSkipped(report: Report, reasons: readonly string[]): Report {
	const added = [...new Set(reasons)];
	const uncheckedFiles = [...(report.uncheckedFiles ?? []), ...added];
	return added.length === 0 ? report : { ...report, uncheckedFiles, notes: [...report.notes, ...added] };
}

export function findingsOf(report: Pick<Report, 'verdicts'>): Finding[] {
	return report.verdicts.flatMap(({ verdict }) => (verdict.kind === 'failed' ? verdict.findings : [])).sort(byWeight);
}

/** The worst first, and of one severity those that go on. */
export function byWeight(a: Finding, b: Finding): number {
	const bySeverity = severities.indexOf(a.severity) - severities.indexOf(b.severity);
	return bySeverity || Number(a.hasEnded ?? false) - Number(b.hasEnded ?? false);
}

/** Whether no check had the data that it needs: such a run proves nothing. */
export function isNothingKnown({ verdicts }: Pick<Report, 'verdicts'>): boolean {
	const kinds = new Set(verdicts.map(({ verdict }) => verdict.kind));
	return kinds.has('unknown') && !kinds.has('passed') && !kinds.has('failed');
}

/** Whether any member or the API server responded. If none did, the report shows only the reason. */
export function isAnyReachable(report: Report): boolean {
	return (
		report.members.some(member => member.reachable) ||
		report.verdicts.some(({ check, verdict }) => check.startsWith('kubernetes/') && verdict.kind !== 'unknown')
	);
}

/** The checks that need deeper access than the user chose. */
export function countBeyondAccess({ verdicts }: Pick<Report, 'verdicts'>): number {
	return verdicts.filter(({ verdict }) => verdict.kind === 'unknown' && verdict.isBeyondAccess).length;
}

/** Whether more than half of the checks that the access allows could not run: then "no findings" does not mean healthy. */
export function isMostlyUnknown({ verdicts }: Pick<Report, 'verdicts'>): boolean {
	const having = (kind: Verdict['kind']) => verdicts.filter(({ verdict }) => verdict.kind === kind).length;
	return having('unknown') - countBeyondAccess({ verdicts }) > having('passed') + having('failed');
}

/** Saved output also lists the lines that were read, but that no check explains. If those are all, it is only unexplained. */
export function hasUnreadFiles({ uncheckedFiles, saved, isUnexplained }: Report): boolean {
	return uncheckedFiles !== undefined && !(saved && isUnexplained);
}
