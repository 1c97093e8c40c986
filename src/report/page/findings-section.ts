import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { Explained, ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import { canWait } from '../../engine/urgency.ts';
import type { Finding, ShownChange } from '../../model/finding.ts';
import { mainChangeOf } from '../cause-change.ts';
import { sentencesOf, urgencyOf } from '../headline.ts';
import { nothingFound } from '../nothing-found.ts';
import { severityWord } from '../report-words.ts';
import { html, type Html } from './html.ts';
import { shortLocation, type PageAction, type PageLinks } from './links.ts';
import { remedyPart, stepList } from './advice-part.ts';

/** Findings of one group that are shown before the others are collapsed. */
const maxShown = 3;

/** Causes and risks in the order in which to fix them, then possible improvements and what could not be checked. */
export function findingsSection(report: Report, explained: Explained, links: PageLinks): Html {
	const { causes, risks, hygiene } = explained;
	const first = causes.length + risks.length;
	return html`${first === 0 ? undefined : html`<h2>${t('Fix these, in this order')}</h2>`}
	${causes.map((each, index) => causeCard(each, index + 1, explained, links))}
	${risks.map((group, index) => groupCard(group, `${causes.length + index + 1}. `, links))}
	${hygiene.length === 0 ? undefined : html`<h2>${t('Improvements')}</h2>`}
	${hygiene.map(group => groupCard(group, '', links, causes.length > 0))}
	${first + hygiene.length === 0 ? html`<p>${nothingFound(report)}</p>` : undefined} ${unknownList(report)}`;
}

function causeCard(each: ExplainedCause, number: number, explained: Explained, links: PageLinks): Html {
	const { title, steps, findings, alternatives, verify } = each;
	const changed = mainChangeOf(each);
	const buttons = links.actionsOf?.(each) ?? [];
	return html`<article class="card ${canWait(each, explained) ? 'warning' : 'error'}">
		${heading(`${number}. ${title}`, urgencyOf(each, explained), place(each, links))}
		${sentencesOf(each, explained).map(sentence => html`<p>${sentence}</p>`)}
		<div class="action"><strong>${t('What to do:')}</strong> ${stepList(steps, links, buttons)}</div>
		${alternatives.length > 0 && verify ? html`<p>${t('To be sure: {0}', verify)}</p>` : undefined}
		${alternatives.map(other => html`<p>${t('Or {0}. To be sure: {1}', other.because, other.verify ?? '')}</p>`)}
		${changed && html`<p>${t('Proposed change for "{0}":', changed.title)}</p>`} ${diff(changed?.change)}
		${actions(buttons)}
		<details>
			<summary>${t('Symptoms ({0})', findings.length)}</summary>
			<ul>
				${findings.map(
					finding =>
						html`<li>
							${severityWord(finding.severity)}: ${finding.message} ${place(finding, links)}
							${checkName(finding.check, links)} ${finding.check === changed?.check ? undefined : diff(finding.change)}
						</li>`,
				)}
			</ul>
		</details>
	</article> `;
}

/** Equal findings of several members share the title, the actions that are the same and, if it is the same, the remedy. */
function groupCard(group: ProblemGroup, number: string, links: PageLinks, isClosed = false): Html {
	const { severity, title, findings, check } = group;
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
	return isClosed
		? html`<details class="card ${severity}">
				<summary>
					<h3>${title}</h3>
					<span class="urgency">${severityWord(severity)}</span>
				</summary>
				${isOne ? place(first, links) : undefined} ${content}
			</details> `
		: html`<article class="card ${severity}">
				${heading(`${number}${title}`, severityWord(severity), isOne ? place(first, links) : undefined)} ${content}
			</article> `;
}

function heading(title: string, urgency: string, where: Html | undefined): Html {
	return html`<header>
		<h3>${title}</h3>
		<span class="urgency">${urgency}</span>
		${where && html`<p>${where}</p>`}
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
	return all.length === 0
		? undefined
		: html`<p class="actions">
				${all.map(({ label, href, isMain }) => html`<a class="${isMain ? 'main' : ''}" href="${href}">${label}</a> `)}
			</p>`;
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

/** Checks that could not run, one entry for each reason. */
function unknownList({ verdicts }: Report): Html | undefined {
	const unknown = verdicts.flatMap(({ check, verdict }) =>
		verdict.kind === 'unknown' ? [{ check, reason: verdict.reason }] : [],
	);
	return unknown.length === 0
		? undefined
		: html`<details class="card unknown">
				<summary>${t('Checks that could not run: {0}', unknown.length)}</summary>
				<dl>
					${[...Map.groupBy(unknown, ({ reason }) => reason)].map(
						([reason, each]) =>
							html`<dt>${reason}</dt>
								<dd>${each.map(({ check }) => check).join(', ')}</dd>`,
					)}
				</dl>
			</details>`;
}
