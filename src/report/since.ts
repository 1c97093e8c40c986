import { formatRoughly } from '../base/rough-duration.ts';
import { t } from '../base/localize.ts';
import { findingsOf, type Report } from '../engine/diagnose.ts';
import { severities, type Finding } from '../model/finding.ts';
import { compare, hasJudged, comparisonKey } from './compare.ts';

/** Adds what is new, what is worse, and since when. `earlier` are reports of the same cluster, oldest first. */
export function withHistory(report: Report, earlier: readonly Report[]): Report {
	const previous = earlier.at(-1);
	if (!previous) {
		return report;
	}
	const runs = earlier
		.toReversed()
		.map(run => ({ run, found: new Map(findingsOf(run).map(each => [comparisonKey(each), each])) }));
	const dated = (finding: Finding): Finding => {
		let firstSeenAt: number | undefined;
		let last: Finding | undefined;
		for (const { run, found } of runs) {
			const same = found.get(comparisonKey(finding));
			if (same) {
				firstSeenAt = run.takenAt;
				last ??= same;
			} else if (hasJudged(run, finding.check)) {
				firstSeenAt ??= report.takenAt;
				break;
			}
		}
		return {
			...finding,
			...(firstSeenAt !== undefined && { firstSeenAt }),
			...(last && isWorse(finding, last) && { previousSeverity: last.severity }),
		};
	};
	return {
		...report,
		verdicts: report.verdicts.map(({ check, verdict }) => ({
			check,
			verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(dated) } : verdict,
		})),
		previous: { takenAt: previous.takenAt, resolved: compare(previous, report).gone },
	};
}

function isWorse(now: Finding, before: Finding): boolean {
	return severities.indexOf(now.severity) < severities.indexOf(before.severity);
}

/** Since when a problem exists, by its oldest finding; undefined without earlier runs. */
export function sinceInWords(findings: readonly Finding[], { takenAt }: Report): string | undefined {
	const times = findings.flatMap(({ firstSeenAt }) => firstSeenAt ?? []);
	const since = Math.min(...times);
	return times.length === 0
		? undefined
		: since === takenAt
			? t('new')
			: t('first seen {0} ago', formatRoughly(takenAt - since));
}

/** Numbers of new, worse and resolved findings; undefined if nothing changed, or without earlier runs. */
export function changesInWords(report: Report): string | undefined {
	const { previous, takenAt } = report;
	if (!previous) {
		return undefined;
	}
	const findings = findingsOf(report);
	const counts = [
		[findings.filter(({ firstSeenAt }) => firstSeenAt === takenAt).length, t('new')],
		[findings.filter(({ previousSeverity }) => previousSeverity).length, t('worse')],
		[previous.resolved.length, t('resolved')],
	] as const;
	const changes = counts.filter(([count]) => count > 0).map(([count, change]) => `${count} ${change}`);
	return changes.length === 0
		? undefined
		: t('Since the run {0} ago: {1}.', formatRoughly(takenAt - previous.takenAt), changes.join(', '));
}
