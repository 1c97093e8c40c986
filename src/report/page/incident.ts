import { t } from '../../base/localize.ts';
import { utcTime } from '../../base/utc-time.ts';
import { explain } from '../../engine/explain.ts';
import type { Report } from '../../engine/report.ts';
import type { Course, TimelineEntry } from '../../model/course.ts';
import { splitHeadline } from '../headline.ts';
import { anomaliesInMarkdown, leadsInMarkdown } from '../lead-text.ts';
import { documentOf, literal, table } from '../markdown-text.ts';
import { causeSections } from '../markdown.ts';
import { describeEntry, listTimeline } from './course-section.ts';
import { describeResolution } from './course-words.ts';

export interface Incident {
	readonly name: string;
	readonly report: Report;
	/** Missing if the cluster was not watched. */
	readonly course: Course | undefined;
}

/** What the page of a cluster shows of an incident, as Markdown for a post-mortem. */
export function toIncident(incident: Incident, quorum: string): string {
	const { name, report, course } = incident;
	return documentOf([
		...listHead(t('Incident in {0}', literal(name)), incident, quorum),
		...timelineSections(course),
		...causeSections(explain(report)),
		...resolvedSections(course),
		...leadsInMarkdown(report),
		...anomaliesInMarkdown(report),
	]);
}

export function listHead(title: string, { report, course }: Incident, quorum: string): string[][] {
	const headline = splitHeadline(explain(report));
	const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
	return [
		[`# ${title}`],
		[
			t('Created at {0} by Quorum {1}.', utcTime(course?.seenAt ?? report.takenAt), literal(quorum)),
			t('Times without a zone are in {0}.', literal(timeZone)),
		],
		[headline === undefined ? '' : `**${literal(headline.sentence)}**`],
		[literal(headline?.detail ?? '')],
	];
}

export function resolvedSections(course: Course | undefined): string[][] {
	const ended = course?.resolved.map(trouble => [
		`### ${literal(trouble.title)} (${describeResolution(trouble, course.seenAt)})`,
		'',
		...[trouble.cause?.text ?? [], trouble.cause?.evidence ?? []].flat().map(sentence => `- ${literal(sentence)}`),
	]);
	return ended?.length ? [[`## ${t('Resolved')}`], ...ended] : [];
}

export function timelineSections(course: Course | undefined): string[][] {
	return course ? [[`## ${t('Timeline')}`], listInTable(listTimeline(course).toReversed(), course.seenAt)] : [];
}

function listInTable(entries: readonly TimelineEntry[], now: number): string[] {
	const rows = entries.map(entry => {
		const { label, notes } = describeEntry(entry, now);
		const words = [label && `**${label}**`, literal(entry.text), notes.length > 0 && `(${notes.join('; ')})`];
		return [utcTime(entry.at), words.filter(Boolean).join(' ')];
	});
	return table([t('Time'), t('Event')], rows);
}
