import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { Explained, ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import type { Course } from '../../model/course.ts';
import type { Finding, ShownChange } from '../../model/finding.ts';
import { mainChangeOf } from '../cause-change.ts';
import { describeCertainty, sentencesOf, urgencyOf } from '../headline.ts';
import { splitLeads } from '../lead-text.ts';
import { nothingFound } from '../nothing-found.ts';
import { html, type Html } from './html.ts';
import { shortLocation, type PageAction, type PageLinks } from './links.ts';
import { progressList, remedyPart } from './advice-part.ts';
import { keepOpenSteps, listCards, listSteps, type Card } from './cards.ts';
import { resolvedCards } from './course-section.ts';
import { describeStart } from './course-words.ts';
import { anomaliesSection, leadsSection } from './leads-section.ts';

/** Findings of one group that are shown before the others are collapsed. */
const maxShown = 3;

/** What to fix, in that order, then what was just resolved, possible improvements, and what could not be checked. */
export function findingsSection(report: Report, explained: Explained, links: PageLinks, course?: Course): Html {
	const cards = listCards(explained, course);
	const urgent = cards.filter(({ grade }) => grade !== 'info');
	const improvements = cards.filter(({ grade }) => grade === 'info');
	const page = { explained, links, now: course?.seenAt ?? report.takenAt };
	const render = (card: Card, number: string) =>
		'cause' in card.about ? causeCard(card, card.about, number, page) : groupCard(card, card.about, number, page);
	return html`${urgent.length === 0 ? undefined : html`<h2>${t('Fix these, in this order')}</h2>`}
	${urgent.map((card, index) => render(card, `${index + 1}. `))} ${leadsSection(report, links)}
	${anomaliesSection(report, links)}
	${links.investigate && (splitLeads(report).others[0] ?? report.anomalies) && actions([links.investigate])}
	${resolvedCards(course)} ${improvements.length === 0 ? undefined : html`<h2>${t('Improvements')}</h2>`}
	${improvements.map(card => render(card, ''))}
	${cards.length === 0 && !report.anomalies ? html`<p>${nothingFound(report)}</p>` : undefined} `;
}

interface CardPage {
	readonly explained: Explained;
	readonly links: PageLinks;
	readonly now: number;
}

function causeCard({ id, grade, trouble }: Card, each: ExplainedCause, number: string, page: CardPage): Html {
	const { explained, links, now } = page;
	const { title, steps, findings } = each;
	const changed = mainChangeOf(each);
	const buttons = links.actionsOf?.(keepOpenSteps(each, trouble)) ?? [];
	const since = trouble && describeStart(trouble.start, now);
	return html`<article id="${id}" class="card ${grade}" tabindex="-1">
		${heading(`${number}${title}`, urgencyOf(each, explained), since, place(each, links), describeCertainty(each))}
		${sentencesOf(each, explained).map(sentence => html`<p>${sentence}</p>`)}
		<div class="action">
			<strong>${t('What to do:')}</strong> ${progressList(listSteps(steps, trouble), links, buttons, now)}
		</div>
		${changed && html`<p>${t('Proposed change for "{0}":', changed.title)}</p>`} ${diff(changed?.change)}
		${actions(buttons)}
		<details id="${id}-symptoms">
			<summary>${t('Symptoms ({0})', findings.length)}</summary>
			<ul>
				${findings.map(
					finding =>
						html`<li>
							${finding.message} ${place(finding, links)} ${checkName(finding.check, links)}
							${finding.check === changed?.check ? undefined : diff(finding.change)}
						</li>`,
				)}
			</ul>
		</details>
	</article> `;
}

/** Equal findings of several members share the title, the actions that are the same and, if it is the same, the remedy. */
function groupCard({ id, grade, trouble }: Card, group: ProblemGroup, number: string, page: CardPage): Html {
	const { explained, links, now } = page;
	const { title, findings, check } = group;
	const [first] = findings;
	const isOne = findings.length === 1;
	const hasOneRemedy = new Set(findings.map(({ remedy }) => remedy)).size === 1;
	const shared = links.actionsOf?.(isOne ? first : group) ?? [];
	const items = findings.map(
		finding =>
			html`<p>${finding.message} ${isOne ? undefined : place(finding, links)}</p>
				${diff(finding.change)} ${hasOneRemedy ? undefined : remedyPart(finding, links, links.actionsOf?.(finding))}
				${isOne ? undefined : actions(links.actionsOf?.(finding).filter(({ label }) => !shared.some(each => each.label === label)))}`,
	);
	const [shown, rest] = [items.slice(0, maxShown), items.slice(maxShown)];
	const content = html`${shown}
	${
		rest.length === 0
			? undefined
			: html`<details>
					<summary>${t('{0} more', rest.length)}</summary>
					${rest}
				</details>`
	}
	${hasOneRemedy ? remedyPart(first, links, links.actionsOf?.(first)) : undefined}
	${shared.length === 0 ? checkName(check, links) : actions(shared)}`;
	const where = isOne ? place(first, links) : undefined;
	const urgency = { error: t('act now'), warning: t('can wait until morning'), info: undefined }[grade];
	return grade === 'info' && explained.causes.length > 0
		? html`<details id="${id}" class="card ${grade}" tabindex="-1">
				<summary><h3>${title}</h3></summary>
				${where} ${content}
			</details> `
		: html`<article id="${id}" class="card ${grade}" tabindex="-1">
				${heading(`${number}${title}`, urgency, trouble && describeStart(trouble.start, now), where)} ${content}
			</article> `;
}

function heading(
	title: string,
	urgency: string | undefined,
	since: string | undefined,
	where: Html | undefined,
	certainty?: string,
): Html {
	return html`<header>
		<h3>${title}</h3>
		${urgency && html`<span class="urgency">${urgency}</span>`} ${since && html`<span class="since">${since}</span>`}
		${certainty && html`<span class="certainty">${certainty}</span>`} ${where && html`<p>${where}</p>`}
	</header>`;
}

function diff(change: ShownChange | undefined): Html | undefined {
	return (
		change &&
		html`<pre>
${change.removed.map(line => html`<del>${line}</del>`)}${change.added.map(line => html`<ins>${line}</ins>`)}</pre>
			${change.files.length > 1 ? html`<p class="dim">${t('The same change in {0} files', change.files.length)}</p>` : undefined}`
	);
}

/** The recommended action is a button, and the others are links. */
export function actions(all: readonly PageAction[] = []): Html | undefined {
	const toLink = ({ label, href, isMain }: PageAction): Html =>
		html`<a class="${isMain ? 'main' : ''}" href="${href}">${label}</a> `;
	const folded = all.filter(({ isFolded }) => isFolded).map(toLink);
	const menu = html`<details class="menu">
		<summary>${t('More')}</summary>
		${folded}
	</details>`;
	return all.length === 0
		? undefined
		: html`<div class="actions">
				${all.filter(({ isFolded }) => !isFolded).map(toLink)}${folded.length > 0 ? menu : undefined}
			</div>`;
}

/** The line in a file, or else the live object. */
function place(about: Finding | ExplainedCause, { fileAt, placeOf }: PageLinks): Html | undefined {
	const { location } = about;
	if (location === undefined) {
		const link = placeOf?.(about);
		return link && html`<a class="place" href="${link.href}">${link.label}</a>`;
	}
	const href = fileAt?.(location);
	// Absolute paths are long; the link opens the file.
	const text = shortLocation(location);
	return href === undefined
		? html`<code class="place">${text}</code>`
		: html`<a class="place" href="${href}">${text}</a>`;
}

function checkName(id: string, { check }: PageLinks): Html {
	return check ? html`<a class="check" href="${check(id)}">${id}</a>` : html`<code class="check">${id}</code>`;
}
