import { t } from '../base/localize.ts';
import type { Report } from '../engine/report.ts';
import type { Lead, LeadItem } from '../model/shapes/lead-shape.ts';
import { code, literal } from './markdown-text.ts';
import { formatLocation, wrapped } from './text-lines.ts';

/** Items of a lead that are shown without `details`. */
export const maxLeadItems = 3;

export function leadsTitle(): string {
	return t('Leads (seen, but not proven to be the cause)');
}

export function leadTitle({ kind }: Lead): string {
	return { error: t('Error'), difference: t('What differs'), change: t('What changed') }[kind];
}

/** The line of a difference, or the log of an error. */
function findPlace({ location, source }: LeadItem): string | undefined {
	return location ? formatLocation(location) : source;
}

export function leadLines({ leads }: Report, details = false): string[] {
	const lines = (leads ?? []).flatMap(lead => {
		const shown = details ? lead.items : lead.items.slice(0, maxLeadItems);
		const more = lead.total - shown.length;
		return [
			`  ${leadTitle(lead)}`,
			...shown.flatMap(item => {
				const place = findPlace(item);
				return [...wrapped(`  - ${item.text}`, '    '), ...(place === undefined ? [] : [`    ${place}`])];
			}),
			...(more > 0 ? [`    ${details ? t('{0} more', more) : t('{0} more. Use --details to list them.', more)}`] : []),
		];
	});
	return lines.length > 0 ? [leadsTitle(), ...lines] : [];
}

export function leadsInMarkdown({ leads = [] }: Report): string[][] {
	const sections = leads.flatMap(lead => [
		[`### ${leadTitle(lead)}`],
		[
			...lead.items.map(item => {
				const place = findPlace(item);
				return `- ${literal(item.text)}${place === undefined ? '' : ` ${code(place)}`}`;
			}),
			...(lead.total > lead.items.length ? [`- ${t('{0} more', lead.total - lead.items.length)}`] : []),
		],
	]);
	return sections.length > 0 ? [[`## ${leadsTitle()}`], ...sections] : [];
}
