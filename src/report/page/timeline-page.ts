import { languageTag, t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { explain } from '../../engine/explain.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { Severity } from '../../model/finding.ts';
import { splitHeadline } from '../headline.ts';
import { severityWord } from '../report-words.ts';
import { html, prose, type Html } from './html.ts';

/** Something that happened in or around a cluster. */
export interface TimelineEntry {
	/** Milliseconds since 1970. */
	readonly at: number;
	/** Time of the last occurrence, if there are several. */
	readonly until?: number;
	readonly count: number;
	readonly kind: TimelineKind;
	readonly severity: Severity;
	/** Member, pod, object or log. */
	readonly source: string;
	readonly text: string;
	/** What it means, or what to do. */
	readonly note?: string;
}

export const timelineKinds = ['finding', 'restart', 'log', 'event'] as const;
export type TimelineKind = (typeof timelineKinds)[number];

/** More rows make the page slow. */
const maxRows = 3000;

/** A page without scripts. `link` opens the report. */
export function timelinePage(report: Report, entries: readonly TimelineEntry[], link?: string): string {
	const newest = entries.toSorted((a, b) => (b.until ?? b.at) - (a.until ?? a.at));
	const name = report.cluster.name || report.cluster.id || '?';
	const headline = splitHeadline(explain(report));
	const kinds = timelineKinds.filter(kind => entries.some(entry => entry.kind === kind));
	const page = html`<head>
			<meta charset="utf-8" />
			<meta name="viewport" content="width=device-width, initial-scale=1" />
			<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'" />
			<title>${t('Timeline of {0}', name)}</title>
			${{ html: `<style>${style}</style>` }}
		</head>
		<body>
			<main>
				<p class="dim">${t('{0}, recorded on {1}', name, timeOf(report.takenAt))}</p>
				<h1>${headline?.sentence ?? t('The state of the cluster is not known.')}</h1>
				${headline?.detail && html`<p>${headline.detail}</p>`}
				<p>${link === undefined ? undefined : html`<a href="${link}">${t('Show Report')}</a>`}</p>
				<fieldset>
					<legend>${t('Show')}</legend>
					${kinds.map(
						kind =>
							html`<label
								><input type="checkbox" id="${kind}" checked /> ${kindWord(kind)}
								(${entries.filter(entry => entry.kind === kind).length})</label
							>`,
					)}
				</fieldset>
				<table>
					<caption>
						${
							entries.length > maxRows
								? t('The newest {0} of {1} entries. Times are in UTC.', maxRows, entries.length)
								: t('Newest first. Times are in UTC.')
						}
					</caption>
					<thead>
						<tr>
							${[t('Time'), t('Type'), t('Source'), t('Description')].map(title => html`<th scope="col">${title}</th>`)}
						</tr>
					</thead>
					<tbody>
						${newest.slice(0, maxRows).map(entry => row(entry, report.takenAt))}
					</tbody>
				</table>
			</main>
		</body>`;
	return `<!DOCTYPE html>\n<html lang="${languageTag()}">\n${page.html}\n</html>\n`;
}

function row({ at, until = at, count, kind, severity, source, text, note }: TimelineEntry, now: number): Html {
	const times = count > 1 ? t('{0} times since {1}', count, timeOf(at)) : undefined;
	return html`<tr class="${kind} ${severity}">
		<td><time>${timeOf(until)}</time> <span class="dim">${t('{0} ago', formatRoughly(now - until))}</span></td>
		<td>${kindWord(kind)} <span class="severity">${severityWord(severity)}</span></td>
		<td>${source}</td>
		<td>
			${text} ${times === undefined ? undefined : html`<span class="dim">(${times})</span>`}
			${note === undefined ? undefined : html`<div class="dim">${prose(note)}</div>`}
		</td>
	</tr> `;
}

function kindWord(kind: TimelineKind): string {
	return { finding: t('Finding'), restart: t('Restart'), log: t('Log'), event: t('Event') }[kind];
}

function timeOf(ms: number): string {
	return new Date(ms)
		.toISOString()
		.replace('T', ' ')
		.replace(/\.\d+Z$/, '');
}

/** Uses the colors of the VS Code theme, but not for text: in light themes, they have too little contrast. */
const style = `
.vscode-light, .vscode-high-contrast-light { color-scheme: light; } .vscode-dark, .vscode-high-contrast:not(.vscode-high-contrast-light) { color-scheme: dark; }
:root { color-scheme: light dark; --dim: var(--vscode-descriptionForeground, light-dark(#59636e, #9d9d9d)); --line: var(--vscode-contrastBorder, var(--vscode-widget-border, #8884)); }
body { padding: 16px 20px; color: var(--vscode-editor-foreground, CanvasText); background: var(--vscode-editor-background, Canvas); font: var(--vscode-font-size, 14px)/1.5 var(--vscode-font-family, system-ui, sans-serif); }
h1 { font-size: 1.4em; font-weight: 500; margin: 0; overflow-wrap: anywhere; } p { margin: 4px 0; } .dim { color: var(--dim); } a { color: var(--vscode-textLink-foreground, LinkText); }
fieldset { border: 0; padding: 0; margin: 12px 0; display: flex; gap: 4px 16px; flex-wrap: wrap; } legend { float: left; margin-inline-end: 16px; }
table { border-collapse: collapse; width: 100%; } caption { text-align: start; color: var(--dim); } th { text-align: start; font-weight: 600; } thead th { position: sticky; top: 0; background: inherit; }
td, th { padding: 4px 12px 4px 0; vertical-align: top; border-block-end: 1px solid var(--line); overflow-wrap: anywhere; } td:nth-child(-n+2) { white-space: nowrap; } td:nth-child(3) { min-width: 14ch; } td:nth-child(4) { width: 60%; }
@media (max-width: 600px) { body { padding: 10px; } thead { display: none; } td { display: block; padding: 0; border: 0; } td:nth-child(n) { width: auto; } tr { display: block; padding: 6px 0; border-block-end: 1px solid var(--line); } }
.severity { border-inline-start: 3px solid var(--line); padding-inline-start: 5px; } tr.error .severity { border-color: var(--vscode-editorError-foreground, #d33); } tr.warning .severity { border-color: var(--vscode-editorWarning-foreground, #b80); }
${timelineKinds.map(kind => `body:has(#${kind}:not(:checked)) tr.${kind} { display: none; }`).join(' ')}
`;
