import { findingsOf } from '../../engine/report.ts';
import { explain, type ExplainedCause } from '../../engine/explain.ts';
import { severities, type Finding } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { gradeCause, gradeFinding, listGrades, sortByGrade, type Grade } from '../../report/grade.ts';
import { labelProblem } from '../../report/page/problem-label.ts';
import { groupTitle } from '../../report/report-words.ts';
import type { SessionRun } from '../session.ts';
import { countsInWords } from '../ui/words-of.ts';

export const groupings = ['cause', 'severity', 'cluster', 'check'] as const;
export type Grouping = (typeof groupings)[number];

export interface Found {
	readonly run: SessionRun;
	readonly finding: Finding;
}

export interface FindingGroup {
	readonly id: string;
	readonly label: string;
	readonly found: readonly Found[];
	readonly cause?: ExplainedCause;
	/** The label is the title of all its findings. */
	readonly isOfOneCheck?: true;
	/** Set for a cluster whose findings are grouped further. */
	readonly groups?: readonly FindingGroup[];
}

function foundIn(runs: readonly SessionRun[]): Found[] {
	return runs.flatMap(run => findingsOf(run.report).map(finding => ({ run, finding })));
}

/** Sorts groups by severity, causes first; clusters keep their order. A filter matches findings that contain all its words. */
export function groupFindings(runs: readonly SessionRun[], grouping: Grouping, filter: string): FindingGroup[] {
	const words = filter.toLowerCase().split(/\s+/);
	const isKept = (each: Found) => words.every(word => textOf(each).includes(word));
	if (grouping === 'cause') {
		return byCause(runs)
			.map(group => ({ ...group, found: group.found.filter(isKept) }))
			.filter(({ found }) => found.length > 0);
	}
	const found = foundIn(runs)
		.filter(isKept)
		.sort((a, b) => severities.indexOf(a.finding.severity) - severities.indexOf(b.finding.severity));
	const groups = [...Map.groupBy(found, each => groupOf(each, grouping))];
	if (grouping === 'cluster') {
		const keys = runs.map(({ source }) => source.key);
		groups.sort(([a], [b]) => keys.indexOf(a) - keys.indexOf(b));
	}
	return groups.map(([id, members]) => ({ id, label: labelOf(id, members, grouping), found: members }));
}

/** The top rows of the view: with several clusters, one for each that has findings. */
export function topGroups(runs: readonly SessionRun[], grouping: Grouping, filter: string): FindingGroup[] {
	if (runs.length < 2 || grouping === 'cluster') {
		return groupFindings(runs, grouping, filter);
	}
	return groupFindings(runs, 'cluster', filter).map(cluster => {
		const own = runs.filter(({ source }) => source.key === cluster.id);
		const groups = groupFindings(own, grouping, filter).map(group => ({ ...group, id: `${cluster.id}/${group.id}` }));
		return { ...cluster, groups };
	});
}

function byCause(runs: readonly SessionRun[]): FindingGroup[] {
	const explained = runs.map(run => ({ run, ...explain(run.report) }));
	const causes = explained.flatMap(({ run, ...cluster }) =>
		cluster.causes.map((cause, index) => ({
			id: `${run.source.key}/${cause.cause}/${cluster.causes.slice(0, index).filter(each => each.cause === cause.cause).length}`,
			label: labelProblem(cause),
			found: cause.findings.map(finding => ({ run, finding })),
			cause,
		})),
	);
	const graded = explained.flatMap(each => sortByGrade(each).map(part => ({ ...part, run: each.run })));
	const others = [...Map.groupBy(graded, ({ grade }) => grade)].map(([id, parts]) => ({
		id,
		label: parts[0]?.title ?? id,
		found: parts.flatMap(({ run, groups }) =>
			groups.flatMap(({ findings }) => findings.map(finding => ({ run, finding }))),
		),
	}));
	return [...causes, ...others];
}

/** The color of a group, on the scale of the cards. */
export function gradeGroup({ cause, found, groups = [] }: FindingGroup): Grade | undefined {
	const grades = found.map(({ run, finding }) =>
		cause ? gradeCause(cause, run.report) : gradeFinding(run.report, finding),
	);
	const all = [...grades, ...groups.map(gradeGroup)];
	return severities.find(grade => all.includes(grade));
}

/** The number of findings. */
export function extentOf({ cause, found, groups }: FindingGroup): string {
	const count = found.length;
	if (groups) {
		return countsInWords(found[0] ? listGrades(found[0].run.report) : []);
	}
	if (!cause) {
		return t('{0} {0|finding|findings}', count);
	}
	return t('explains {0} {0|finding|findings}', count);
}

function textOf({ run, finding }: Found): string {
	return `${finding.message} ${finding.check} ${run.source.name} ${finding.severity}`.toLowerCase();
}

function groupOf({ run, finding }: Found, grouping: Exclude<Grouping, 'cause'>): string {
	return { severity: finding.severity, cluster: run.source.key, check: finding.check }[grouping];
}

function labelOf(id: string, [first]: readonly Found[], grouping: Exclude<Grouping, 'cause'>): string {
	if (!first || grouping === 'check') {
		return id;
	}
	return grouping === 'severity' ? groupTitle(first.finding.severity) : first.run.source.name;
}
