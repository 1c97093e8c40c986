import { t } from '../base/localize.ts';
import { memoize } from '../base/memoize.ts';
import { causeOfFinding } from '../engine/cause-of-finding.ts';
import { explain, type Explained, type ExplainedCause, type ProblemGroup } from '../engine/explain.ts';
import type { Report } from '../engine/report.ts';
import { canWait, type ClusterStates } from '../engine/urgency.ts';
import { severities, type Finding, type Severity } from '../model/finding.ts';

/** The one scale of the editor's views, as the color that shows it: act now, can wait, or an improvement. */
export type Grade = Severity;

export function gradeCause(cause: ExplainedCause, cluster: ClusterStates): Grade {
	return canWait(cause, cluster) ? 'warning' : 'error';
}

/** What never causes an outage, such as plain HTTP, is one grade below its severity. */
function gradeAlone({ severity, isHygiene }: Finding): Grade {
	return isHygiene ? (severities[severities.indexOf(severity) + 1] ?? severity) : severity;
}

/** The worst findings of a cause are as urgent as the cause, and no other is more urgent. */
export function gradeFinding(report: Report, finding: Finding): Grade {
	const [cause, own] = [causeOfFinding(report, finding), gradeAlone(finding)];
	const isWorst = own === 'error' || (own === 'warning' && finding.severity === cause?.findings[0]?.severity);
	return cause && isWorst ? gradeCause(cause, report) : own;
}

/** What every view counts: one grade for each cause, and one for each check with other findings. */
export function listGrades(report: Report): readonly { readonly severity: Grade }[] {
	return gradeAll(report.verdicts, report);
}

// Until a cluster is judged again, its reports have the same verdicts.
const gradeAll = memoize((_: Report['verdicts'], report: Report) => {
	const explained = explain(report);
	return [
		...explained.causes.map(cause => ({ severity: gradeCause(cause, explained) })),
		...sortByGrade(explained).flatMap(({ grade, groups }) => groups.map(() => ({ severity: grade }))),
	];
});

export interface GradedGroups {
	readonly grade: Grade;
	readonly title: string;
	readonly groups: readonly ProblemGroup[];
}

/** The findings without a cause, the most urgent first. */
export function sortByGrade({ risks, hygiene }: Pick<Explained, 'risks' | 'hygiene'>): GradedGroups[] {
	const titles = { error: t('Act now'), warning: t('Can wait'), info: t('Improvements') };
	const graded = Map.groupBy([...risks, ...hygiene], ({ findings: [first] }) => gradeAlone(first));
	return severities.map(grade => ({ grade, title: titles[grade], groups: graded.get(grade) ?? [] }));
}
