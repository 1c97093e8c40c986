import { languageTag, t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import type { Course } from '../../model/course.ts';
import { healthOf, type Health, type HealthLevel } from '../health.ts';
import type { ReportedRun } from '../run.ts';
import { chartsStyle } from './charts-section.ts';
import { controlPlaneSection, controlPlaneStyle } from './control-plane-section.ts';
import { courseStyle, recoveredLine, timelineSection } from './course-section.ts';
import { actions, findingsSection } from './findings-section.ts';
import { keptRunOf } from '../kept-run.ts';
import { gapsLine, listHeadNotes } from './gaps-line.ts';
import { historySection } from './history-section.ts';
import { html, type Html } from './html.ts';
import { latencySection } from './latency-section.ts';
import { chooseLayout } from './layout.ts';
import type { PageLinks } from './links.ts';
import { membersSection } from './members-section.ts';
import { pageStyle } from './page-style.ts';
import { savedSections } from './saved-sections.ts';
import type { Report } from '../../engine/report.ts';

/** In the editor, a run also has what earlier polls have shown. */
export interface WatchedRun extends ReportedRun {
	readonly course?: Course | undefined;
}

/** The report as one HTML file without scripts or external resources. */
export function toHtml(run: WatchedRun, quorum: string): string {
	return pageOf(run, {}, t('Created at {0} by Quorum {1}.', new Date(run.report.takenAt).toISOString(), quorum));
}

export function pageOf(run: WatchedRun, links: PageLinks, footer?: string): string {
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
			${{ html: `<style>${pageStyle}${controlPlaneStyle}${courseStyle}${script ? chartsStyle : ''}</style>` }}
		</head>
		<body>
			<div id="page">${body}</div>
			${script && html`<script nonce="${script.nonce}" src="${script.src}"></script>`}
		</body>`;
	return `<!DOCTYPE html>\n<html lang="${languageTag()}">\n${page.html}\n</html>\n`;
}

/** The findings and the checks that could not run have their own cards. Empty if none passed. */
export function countChecks({ verdicts }: Report): string {
	const passed = verdicts.filter(({ verdict }) => verdict.kind === 'passed').length;
	return passed === 0 ? '' : t('{0} {0|check|checks} passed', passed);
}

function nameOf({ report }: ReportedRun): string {
	return t('etcd cluster {0}', report.cluster.name || report.cluster.id || '?');
}

function bodyOf(run: WatchedRun, links: PageLinks): Html {
	const { report, facts, controlPlane, earlier, course } = run;
	const health = healthOf(report);
	const about = [nameOf(run), countChecks(report)];
	const story = html`${findingsSection(report, explain(report), links, course)}${timelineSection(course)}`;
	const state = {
		members: membersSection(report, facts),
		controlPlane: controlPlane && controlPlaneSection(controlPlane, report),
		figures: html`${latencySection(facts)}${historySection(keptRunOf(report, facts), earlier, links)}`,
		rest: undefined,
	};
	return html`${headerOf({ ...health, level: health.alertLevel }, about, listHeadNotes(report), links, recoveredLine(course))}
	${mainOf(report, story, state)}`;
}

const signs: Readonly<Record<HealthLevel, string>> = { healthy: '✓', warning: '!', error: '✕', unknown: '?' };

export function headerOf(
	{ level, sentence, detail }: Pick<Health, 'level' | 'sentence' | 'detail'>,
	about: readonly string[],
	notes: readonly string[],
	links: PageLinks,
	news?: Html,
): Html {
	return html`<header class="top ${level}">
		<span class="state" aria-hidden="true">${signs[level]}</span>
		<div>
			<div aria-live="polite">
				<h1>${sentence}</h1>
				${detail && html`<p class="detail">${detail}</p>`} ${news}
			</div>
			<p class="dim">${about.filter(part => part !== '').join(' · ')}</p>
			${notes.map(note => html`<p class="note">${note}</p>`)}
		</div>
		${actions(links.actions)}
	</header>`;
}

/** What the page shows of a cluster besides its findings. */
export interface StateParts {
	readonly members: Html | undefined;
	readonly controlPlane: Html | undefined;
	/** The charts or figures of etcd. */
	readonly figures: Html | undefined;
	readonly rest: Html | undefined;
}

/** The findings and the state, arranged by what is wrong. */
export function mainOf(report: Report, findings: Html, parts: StateParts): Html {
	const layout = chooseLayout(report);
	const { members, controlPlane, figures, rest } = parts;
	const state =
		layout === 'wide'
			? html`${controlPlane}${foldEtcd(html`${members}${figures}`)}${rest}`
			: html`${members}${controlPlane}${figures}${rest}`;
	return html`<main class="${report.saved && state.html.trim() === '' ? 'text' : layout}">
		<div>${findings}${savedSections(report)}</div>
		<aside>${state}</aside>
		${gapsLine(report)}
	</main>`;
}

function foldEtcd(content: Html): Html | undefined {
	return content.html.trim() === ''
		? undefined
		: html`<details id="etcd-state">
				<summary>${t('etcd members and charts')}</summary>
				${content}
			</details>`;
}
