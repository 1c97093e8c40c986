import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';
import { anomaliesTitle, leadsTitle, leadTitle, maxLeadItems } from '../lead-text.ts';
import { html, type Html } from './html.ts';
import { shortLocation, type PageLinks } from './links.ts';

export function leadsSection({ leads }: Report, links: PageLinks): Html | undefined {
	return (
		leads &&
		html`<h2>${leadsTitle()}</h2>
			${leads.map(lead => leadCard(lead, links))}`
	);
}

export function anomaliesSection({ anomalies }: Report, links: PageLinks): Html | undefined {
	return anomalies && leadCard(anomalies, links, 'anomalies', anomaliesTitle());
}

function leadCard(lead: Lead, links: PageLinks, id = `lead-${lead.kind}`, title = leadTitle(lead)): Html {
	const items = lead.items.map(item => html`<p>${item.text} ${place(item, links)} ${diffLink(item, links)}</p>`);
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

function diffLink(item: LeadItem, { diffOf }: PageLinks): Html | undefined {
	const link = diffOf?.(item);
	return link && html`· <a href="${link.href}">${link.label}</a>`;
}
