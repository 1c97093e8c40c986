import { findingsOf } from '../../engine/diagnose.ts';
import { explain, type ExplainedCause } from '../../engine/explain.ts';
import { severities, type Finding } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { groupTitle } from '../../report/report-words.ts';
import type { SessionRun } from '../session.ts';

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
}

export function foundIn(runs: readonly SessionRun[]): Found[] {
	return runs.flatMap(run => findingsOf(run.report).map(finding => ({ run, finding })));
}

/** Sorts groups by severity, causes first. A filter matches findings that contain all its words. */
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
	const groups = Map.groupBy(found, each => groupOf(each, grouping));
	return [...groups].map(([id, members]) => ({ id, label: labelOf(id, members, grouping), found: members }));
}

function byCause(runs: readonly SessionRun[]): FindingGroup[] {
	const explained = runs.map(run => ({ run, ...explain(run.report) }));
	const rest = (of: 'risks' | 'hygiene') =>
		explained.flatMap(({ run, [of]: groups }) =>
			groups.flatMap(({ findings }) => findings.map(finding => ({ run, finding }))),
		);
	return [
		...explained.flatMap(({ run, causes }) =>
			causes.map((cause, index) => ({
				id: `${run.source.key}/${cause.cause}/${index}`,
				label: cause.title,
				found: cause.findings.map(finding => ({ run, finding })),
				cause,
			})),
		),
		{ id: 'risks', label: t('Risks'), found: rest('risks') },
		{ id: 'hygiene', label: t('Improvements'), found: rest('hygiene') },
	];
}

/** The number of findings. Several clusters can have the same cause, so the cluster comes first. */
export function extentOf({ cause, found }: FindingGroup, namesCluster: boolean): string {
	const count = found.length;
	if (!cause) {
		return count === 1 ? t('1 finding') : t('{0} findings', count);
	}
	const explains = count === 1 ? t('explains 1 finding') : t('explains {0} findings', count);
	return namesCluster ? `${found[0]?.run.source.name}: ${explains}` : explains;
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
