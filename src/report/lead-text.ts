import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import type { Explained } from '../engine/explain.ts';
import type { Report } from '../engine/report.ts';
import type { Lead, LeadItem } from '../model/shapes/lead-shape.ts';
import { code, literal } from './markdown-text.ts';
import { formatLocation, wrapped } from './text-lines.ts';

/** Items of a lead that are shown without `details`. */
export const maxLeadItems = 3;

export function leadsTitle(): string {
	return t('Leads (not confirmed as the cause)');
}

export function leadTitle({ kind }: Lead): string {
	return { error: t('Error'), difference: t('What differs'), change: t('What changed') }[kind];
}

/** The line of a difference, or the log of an error. */
function findPlace({ location, source }: LeadItem): string | undefined {
	return location ? formatLocation(location) : source;
}

/** Without the leads that a cause has among its evidence. */
export function withoutQuotedLeads(report: Report, { causes }: Explained): Report {
	const evidence = causes.slice(0, 1).flatMap(cause => cause.evidence);
	const leads = (report.leads ?? []).flatMap(lead => {
		const items = lead.items.filter(({ text }) => !evidence.some(sentence => sentence.includes(text)));
		return items.length > 0 ? [{ ...lead, items, total: lead.total - lead.items.length + items.length }] : [];
	});
	return { ...report, leads };
}

/** What changed has a section of its own: it is also shown beside a cause, and on request. */
export function splitLeads({ leads = [] }: Report): {
	readonly others: readonly Lead[];
	readonly changed: Lead | undefined;
} {
	return {
		others: leads.filter(({ kind }) => kind !== 'change'),
		changed: leads.find(({ kind }) => kind === 'change'),
	};
}

export function leadLines(report: Report, details = false): string[] {
	const lines = splitLeads(report).others.flatMap(lead => [`  ${leadTitle(lead)}`, ...itemLines(lead, details)]);
	return lines.length > 0 ? [leadsTitle(), ...lines] : [];
}

export function changesTitle(): string {
	return t('What changed (not confirmed as the cause)');
}

/** `command` offers to put one of the changes back. */
export function changeLines(report: Report, details = false, command?: string): string[] {
	const { changed } = splitLeads(report);
	const offer = command === undefined ? [] : [`  ${t('To try reverting a change, run: {0}', command)}`];
	return changed ? [changesTitle(), ...itemLines(changed, details), ...offer] : [];
}

function itemLines({ items, total }: Lead, details: boolean): string[] {
	const shown = details ? items : items.slice(0, maxLeadItems);
	const more = total - shown.length;
	return [
		...shown.flatMap(item => {
			const place = findPlace(item);
			return [...wrapped(`  - ${item.text}`, '    '), ...(place === undefined ? [] : [`    ${place}`])];
		}),
		...(more > 0 ? [`    ${details ? t('{0} more', more) : t('{0} more. Use --details to list them.', more)}`] : []),
	];
}

export function leadsInMarkdown(report: Report): string[][] {
	const { others, changed } = splitLeads(report);
	const sections = others.flatMap(lead => [[`### ${leadTitle(lead)}`], listInMarkdown(lead)]);
	return [
		...(sections.length > 0 ? [[`## ${leadsTitle()}`], ...sections] : []),
		...(changed ? [[`## ${changesTitle()}`], listInMarkdown(changed)] : []),
	];
}

function listInMarkdown({ items, total }: Lead): string[] {
	const lines = items.map(item => {
		const place = findPlace(item);
		return `- ${literal(item.text)}${place === undefined ? '' : ` ${code(place)}`}`;
	});
	return total > items.length ? [...lines, `- ${t('{0} more', total - items.length)}`] : lines;
}

export function anomaliesTitle(): string {
	return t('Unrecognized errors');
}

const maxAnomalyLength = 280;

/** Without `details`, at most three lines, because real clusters always log errors. */
export function anomalyLines({ anomalies }: Report, details = false): string[] {
	const { items = [], total = 0 } = anomalies ?? {};
	if (details) {
		const lines = items.flatMap(({ text, source = '' }) => [...wrapped(`? ${text}`, '  '), `  ${source}`]);
		return total > items.length ? [...lines, `? ${t('{0} more', total - items.length)}`] : lines;
	}
	const shown = items.slice(0, total > maxLeadItems ? maxLeadItems - 1 : maxLeadItems);
	const lines = shown.map(({ text }) => `? ${wholeMessage(text, maxAnomalyLength)}`);
	const more = total - shown.length;
	return more > 0 ? [...lines, `? ${t('{0} more. Use --details to list them.', more)}`] : lines;
}

export function anomaliesInMarkdown({ anomalies }: Report): string[][] {
	return anomalies ? [[`## ${anomaliesTitle()}`], listInMarkdown(anomalies)] : [];
}
