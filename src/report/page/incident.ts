import { t } from '../../base/localize.ts';
import { utcTime } from '../../base/utc-time.ts';
import { explain } from '../../engine/explain.ts';
import type { Report } from '../../engine/report.ts';
import type { Course, TimelineEntry } from '../../model/course.ts';
import { headlineOf } from '../headline.ts';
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
export function toIncident({ name, report, course }: Incident, quorum: string): string {
	const explained = explain(report);
	const now = course?.seenAt ?? report.takenAt;
	const headline = headlineOf(explained);
	const ended = (course?.resolved ?? []).map(trouble => [
		`### ${literal(trouble.title)} (${describeResolution(trouble, now)})`,
		'',
		...[trouble.cause?.text ?? [], trouble.cause?.evidence ?? []].flat().map(sentence => `- ${literal(sentence)}`),
	]);
	const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
	return documentOf([
		[`# ${t('Incident in {0}', literal(name))}`],
		[
			t('Created at {0} by Quorum {1}.', utcTime(now), literal(quorum)),
			t('Times without a zone are in {0}.', literal(timeZone)),
		],
		[headline === undefined ? '' : `**${literal(headline)}**`],
		...(course ? [[`## ${t('Timeline')}`], listInTable(listTimeline(course).toReversed(), now)] : []),
		...causeSections(explained),
		...(ended.length > 0 ? [[`## ${t('Resolved')}`], ...ended] : []),
		...leadsInMarkdown(report),
		...anomaliesInMarkdown(report),
	]);
}

function listInTable(entries: readonly TimelineEntry[], now: number): string[] {
	const rows = entries.map(entry => {
		const { label, notes } = describeEntry(entry, now);
		const words = [label && `**${label}**`, literal(entry.text), notes.length > 0 && `(${notes.join('; ')})`];
		return [utcTime(entry.at), words.filter(Boolean).join(' ')];
	});
	return table([t('Time'), t('Event')], rows);
}
