import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';
import { anomaliesTitle, changesTitle, leadsTitle, leadTitle, maxLeadItems, splitLeads } from '../lead-text.ts';
import { html, type Html } from './html.ts';
import { shortLocation, type PageLinks } from './links.ts';

export function leadsSection(report: Report, links: PageLinks): Html {
	const { others, changed } = splitLeads(report);
	return html`${changed && leadCard(changed, links, 'lead-change', changesTitle())}
	${others.length === 0 ? undefined : html`<h2>${leadsTitle()}</h2>`} ${others.map(lead => leadCard(lead, links))}`;
}

export function anomaliesSection({ anomalies }: Report, links: PageLinks): Html | undefined {
	return anomalies && leadCard(anomalies, links, 'anomalies', anomaliesTitle());
}

function leadCard(lead: Lead, links: PageLinks, id = `lead-${lead.kind}`, title = leadTitle(lead)): Html {
	const items = lead.items.map(item => html`<p>${item.text} ${place(item, links)} ${itemLinks(item, links)}</p>`);
	const more = html`<details id="${id}-more">
		<summary>${t('{0} more', lead.total - maxLeadItems)}</summary>
		${items.slice(maxLeadItems)}
	</details>`;
	return html`<section id="${id}" class="card lead">
		<h3>${title}</h3>
		${items.slice(0, maxLeadItems)} ${items.length > maxLeadItems ? more : undefined}
	</section>`;
}

function place({ location, source }: LeadItem, { fileAt }: PageLinks): Html | undefined {
	const [href, text] = location ? [fileAt?.(location), shortLocation(location)] : [undefined, source];
	if (text === undefined) {
		return undefined;
	}
	return href === undefined
		? html`<code class="place">${text}</code>`
		: html`<a class="place" href="${href}">${text}</a>`;
}

function itemLinks(item: LeadItem, { linksOfLead }: PageLinks): Html[] {
	return (linksOfLead?.(item) ?? []).map(
		({ href, label }) => html` · <a class="item-link" href="${href}">${label}</a>`,
	);
}
