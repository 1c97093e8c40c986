import { languageTag, t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { healthOf, type Health, type HealthLevel } from '../health.ts';
import type { ReportedRun } from '../run.ts';
import { controlPlaneSection, controlPlaneStyle } from './control-plane-section.ts';
import { actions, findingsSection } from './findings-section.ts';
import { keptRunOf } from '../kept-run.ts';
import { historySection } from './history-section.ts';
import { html, type Html } from './html.ts';
import { latencySection } from './latency-section.ts';
import type { PageLinks } from './links.ts';
import { membersSection } from './members-section.ts';
import { pageStyle } from './page-style.ts';
import { findingsOf, type Report } from '../../engine/report.ts';

/** The report as one HTML file without scripts or external resources. */
export function toHtml(run: ReportedRun, quorum: string): string {
	return pageOf(run, {}, t('Created at {0} by Quorum {1}.', new Date(run.report.takenAt).toISOString(), quorum));
}

/** What the editor adds to the page of a cluster. */
export interface LiveView {
	readonly key: string;
	readonly name: string;
	readonly health: Health;
	/** Greys out what would be green. */
	readonly isOld: boolean;
	/** False if the run has only the findings of the live state. */
	readonly isDiagnosed: boolean;
	/** Whether the cluster has changed since the diagnosis, whose measurements are then left out. */
	readonly hasChanged: boolean;
	/** How current the page is. */
	readonly status: string;
	readonly notes: readonly string[];
	/** Shown below the headline. */
	readonly parts: readonly Html[];
}

export function pageOf(run: ReportedRun, links: PageLinks, footer?: string): string {
	const body = html`${bodyOf(run, links)} ${footer === undefined ? undefined : html`<footer>${footer}</footer>`}`;
	return documentOf(nameOf(run), body);
}

/** Its content security policy allows only inline styles, and the script that updates a live page. */
export function documentOf(
	title: string,
	body: Html,
	script?: { readonly src: string; readonly nonce: string },
): string {
	const scripts = script ? `; script-src 'nonce-${script.nonce}'` : '';
	const page = html`<head>
			<meta charset="utf-8" />
			<meta name="viewport" content="width=device-width, initial-scale=1" />
			<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'${scripts}" />
			<title>${title}</title>
			${{ html: `<style>${pageStyle}${controlPlaneStyle}</style>` }}
		</head>
		<body data-screen="cluster">
			<div id="page">${body}</div>
			${script && html`<script nonce="${script.nonce}" src="${script.src}"></script>`}
		</body>`;
	return `<!DOCTYPE html>\n<html lang="${languageTag()}">\n${page.html}\n</html>\n`;
}

/** The content of a cluster's page in the editor. Without a run, nothing is known of the cluster yet. */
export function liveBodyOf(run: ReportedRun | undefined, links: PageLinks, live: LiveView): Html {
	const about = [live.name, live.status, run && live.isDiagnosed ? countChecks(run.report) : ''];
	const notes = [...live.notes, ...(run?.report.notes ?? [])];
	return html`<div data-key="${live.key}" class="${live.isOld ? 'old' : 'live'}">
		${headerOf(live.health, about, notes, links)}
		<section aria-label="${t('Plans and access')}">${live.parts.map(part => html`<div>${part}</div>`)}</section>
		${run ? mainOf(run, { ...links, canCopy: true }, live) : html`<main><p>${t('Not diagnosed yet.')}</p></main>`}
	</div>`;
}

/** The findings and the checks that could not run have their own cards. */
function countChecks({ verdicts }: Report): string {
	return t('checks passed: {0}', verdicts.filter(({ verdict }) => verdict.kind === 'passed').length);
}

function nameOf({ report }: ReportedRun): string {
	return t('etcd cluster {0}', report.cluster.name || report.cluster.id || '?');
}

function bodyOf(run: ReportedRun, links: PageLinks): Html {
	const { report } = run;
	return html`${headerOf(healthOf(report), [nameOf(run), countChecks(report)], report.notes, links)}${mainOf(run, links, { isDiagnosed: true, hasChanged: false })}`;
}

const signs: Readonly<Record<HealthLevel, string>> = { healthy: '✓', warning: '!', error: '✕', unknown: '?' };

export function headerOf(
	{ level, sentence }: Pick<Health, 'level' | 'sentence'>,
	about: readonly string[],
	notes: readonly string[],
	links: PageLinks,
): Html {
	return html`<header class="top ${level}">
		<span class="state" aria-hidden="true">${signs[level]}</span>
		<div>
			<div aria-live="polite"><h1>${sentence}</h1></div>
			<p class="dim">${about.filter(part => part !== '').join(' · ')}</p>
			${notes.map(note => html`<p class="note">${note}</p>`)}
		</div>
		${actions(links.actions)}
	</header>`;
}

function mainOf(run: ReportedRun, links: PageLinks, known: Pick<LiveView, 'isDiagnosed' | 'hasChanged'>): Html {
	const { isDiagnosed, hasChanged } = known;
	const { report, facts } = run;
	const explained = explain(report);
	const isCalm = explained.causes.length + explained.risks.length === 0;
	const findings =
		isDiagnosed || findingsOf(report).length > 0
			? findingsSection(report, explained, links)
			: html`<p>${t('Not diagnosed yet.')}</p>`;
	return html`<main${isCalm ? html` class="calm"` : undefined}>
		<div>${findings}</div>
		<aside>
			<div id="members">${membersPart(run)}</div>
			${isDiagnosed && !hasChanged ? html`${latencySection(facts)}${historySection(keptRunOf(report, facts), run.earlier, links)}` : undefined}
		</aside>
	</main>`;
}

function membersPart({ report, facts, controlPlane }: ReportedRun): Html {
	return html`${controlPlane && controlPlaneSection(controlPlane)}${report.members.length === 0 ? undefined : membersSection(report, facts)}`;
}
