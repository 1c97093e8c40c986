import { t } from '../../base/localize.ts';
import { explain, type ProblemGroup } from '../../engine/explain.ts';
import type { Report } from '../../engine/report.ts';
import { listSavedSections } from '../bundle/saved-words.ts';
import { sortByGrade } from '../grade.ts';
import { anomaliesInMarkdown, leadsInMarkdown } from '../lead-text.ts';
import { code, documentOf, literal } from '../markdown-text.ts';
import { causeSections, membersTable } from '../markdown.ts';
import { formatLocation } from '../text.ts';
import { listHead, resolvedSections, timelineSections, type Incident } from './incident.ts';
import { countChecks } from './page.ts';

/** The page of a cluster as Markdown. Like the page, it only counts the checks that have passed. */
export function toPageMarkdown(page: Incident, quorum: string): string {
	const { name, report, course } = page;
	const explained = explain(report);
	const graded = sortByGrade(explained).filter(({ groups }) => groups.length > 0);
	const passed = countChecks(report);
	return documentOf([
		...listHead(literal(name), page, quorum),
		report.notes.map(note => `> ⚠ ${literal(note)}`),
		...causeSections(explained),
		...graded.flatMap(({ title, groups }) => [[`## ${title}`], ...groups.flatMap(groupSections)]),
		...leadsInMarkdown(report),
		...anomaliesInMarkdown(report),
		...resolvedSections(course),
		...timelineSections(course),
		...listSavedSections(report).flatMap(({ title, items }) => [
			[`## ${title}`],
			items.map(item => `- ${literal(item)}`),
		]),
		...(report.members.length > 0 ? [[`## ${t('Members')}`], membersTable(report.members)] : []),
		[`## ${t('Checks')}`],
		[...(passed === '' ? [] : [`- ${passed}`]), ...listUnknown(report)],
	]);
}

function groupSections({ title, check, findings }: ProblemGroup): string[][] {
	return [
		[`### ${literal(title)}`],
		[code(check)],
		findings.map(
			({ message, location }) => `- ${literal(message)}${location ? ` ${code(formatLocation(location))}` : ''}`,
		),
		// A remedy is already Markdown.
		...[...new Set(findings.map(({ remedy }) => remedy))].map(remedy => [`**${t('What to do:')}** ${remedy}`]),
	];
}

function listUnknown({ verdicts }: Report): string[] {
	const reasons = verdicts.flatMap(({ verdict }) => (verdict.kind === 'unknown' ? [verdict.reason] : []));
	return [...Map.groupBy(reasons, reason => reason)].map(
		([reason, { length }]) => `- ${t('{0} {0|check|checks} could not run: {1}', length, literal(reason))}`,
	);
}
