import { languageTag, t } from '../../base/localize.ts';
import { explain, type Explained } from '../../engine/explain.ts';
import { headlineOf } from '../headline.ts';
import type { ReportedRun } from '../run.ts';
import { summaryOf } from '../text.ts';
import { actions, findingsSection } from './findings-section.ts';
import { keptRunOf } from '../kept-run.ts';
import { historySection } from './history-section.ts';
import { html, type Html } from './html.ts';
import { latencySection } from './latency-section.ts';
import type { PageLinks } from './links.ts';
import { membersSection } from './members-section.ts';
import { pageStyle } from './page-style.ts';
import { isMostlyUnknown } from '../../engine/diagnose.ts';

/** The report as one HTML file without scripts or external resources. */
export function toHtml(run: ReportedRun, quorum: string): string {
	return pageOf(run, {}, t('Created at {0} by Quorum {1}.', new Date(run.report.takenAt).toISOString(), quorum));
}

/** The HTML document. Its content security policy allows only inline styles, and the script that updates a live page. */
export function pageOf(run: ReportedRun, links: PageLinks, footer?: string): string {
	const name = nameOf(run);
	const { script } = links;
	const scripts = script ? `; script-src 'nonce-${script.nonce}'` : '';
	const page = html`<head>
			<meta charset="utf-8" />
			<meta name="viewport" content="width=device-width, initial-scale=1" />
			<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'${scripts}" />
			<title>${name}</title>
			${{ html: `<style>${pageStyle}</style>` }}
		</head>
		<body data-screen="cluster">
			${bodyOf(run, links)} ${footer === undefined ? undefined : html`<footer>${footer}</footer>`}
			${script && html`<script nonce="${script.nonce}" src="${script.src}"></script>`}
		</body>`;
	return `<!DOCTYPE html>\n<html lang="${languageTag()}">\n${page.html}\n</html>\n`;
}

function nameOf({ report }: ReportedRun): string {
	return t('etcd cluster {0}', report.cluster.name || report.cluster.id || '?');
}

function bodyOf(run: ReportedRun, links: PageLinks): Html {
	const { report } = run;
	const explained = explain(report);
	const { kind, sign } = lookOf(explained, report);
	const headline = headlineOf(explained) ?? t('The state of the cluster is not known.');
	return html`<header class="top ${kind}">
			<span class="state" aria-hidden="true">${sign}</span>
			<div>
				<h1>${headline}</h1>
				<p class="dim">${nameOf(run)} · ${summaryOf(report)}</p>
				<div id="changes" role="status"></div>
				${report.notes.map(note => html`<p class="note">${note}</p>`)}
			</div>
			${actions(links.actions)}
		</header>
		<main${explained.causes.length + explained.risks.length === 0 ? html` class="calm"` : undefined}>
			<div>${findingsSection(report, explained, links)}</div>
			<aside>
				<div id="members">${membersPart(run)}</div>
				${historySection(keptRunOf(report, run.facts), run.earlier, links)}
			</aside>
		</main>`;
}

/** The part that changes while the page is visible. */
export function membersPart({ report, facts }: Pick<ReportedRun, 'report' | 'facts'>): Html {
	return html`${report.members.length === 0 ? undefined : membersSection(report, facts)}${latencySection(facts)}`;
}

export function changesPart(changes: readonly string[], time: string): Html {
	return changes.length === 0
		? html`<p class="dim">${t('Members updated at {0}', time)}</p>`
		: html`<p class="note">
				<strong>${t('Changed since this report:')}</strong> ${changes.join(' ')}
				${t('Diagnose again to see the cause.')}
			</p>`;
}

/** Color and sign of the headline. Healthy only if reads work and nothing needs a fix. */
function lookOf(
	{ state, kubernetes, causes, risks, hygiene }: Explained,
	report: ReportedRun['report'],
): {
	readonly kind: string;
	readonly sign: string;
} {
	if (state?.reads === 'fail' || state?.writes === 'fail') {
		return { kind: 'error', sign: '✕' };
	}
	if (causes.length + risks.length > 0 || hygiene.some(({ severity }) => severity === 'error')) {
		return { kind: 'warning', sign: '!' };
	}
	return !report.crashed &&
		!isMostlyUnknown(report) &&
		(state?.reads === 'work' || (state === undefined && kubernetes?.isReady))
		? { kind: 'healthy', sign: '✓' }
		: { kind: 'unknown', sign: '?' };
}
