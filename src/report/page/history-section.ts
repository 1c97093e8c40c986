import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { isMostlyUnknown, findingsOf, type Report } from '../../engine/diagnose.ts';
import type { KeptRun, Measured } from '../kept-run.ts';
import { quotaPercent, severityWord } from '../report-words.ts';
import { chartTable } from './chart-table.ts';
import { html, type Html } from './html.ts';
import type { PageLinks } from './links.ts';

/** Earlier runs that are shown. */
const maxRuns = 30;
const [width, height] = [120, 20];

/** What changed over the earlier runs on this machine. */
export function historySection(current: KeptRun, earlier: readonly KeptRun[] = [], links: PageLinks): Html | undefined {
	const runs = [...listBefore(current.report, earlier), current];
	const [first] = runs;
	if (runs.length < 2 || !first) {
		return undefined;
	}
	const most = (of: (each: Measured) => number | undefined) =>
		runs.map(({ measured }) => Math.max(...measured.map(each => of(each) ?? -Infinity)));
	const quota = runs.map(({ report }) => Math.max(...report.members.map(member => quotaPercent(member) ?? -Infinity)));
	const rows = [
		row(t('Database size'), quota, value => t('{0} % of quota', Math.round(value))),
		row(
			t('WAL fsync'),
			most(({ walFsyncMs }) => walFsyncMs),
			formatDuration,
		),
		row(
			t('Backend commit'),
			most(({ backendCommitMs }) => backendCommitMs),
			formatDuration,
		),
		row(
			t('Raft entries behind'),
			most(({ raftLag }) => raftLag),
			String,
		),
	];
	const age = formatRoughly(current.report.takenAt - first.report.takenAt);
	const caption = t('Last {0} runs in {1}, highest value of all members', runs.length, age);
	return html`${chartTable(
		caption,
		[t('Value'), t('Before'), t('Now')],
		rows.flatMap(each => each ?? []),
	)}
	${earlierRuns(current.report, earlier, links)}`;
}

/** The result of each earlier run; selecting one compares it with the current one. */
export function earlierRuns(current: Report, earlier: readonly KeptRun[] = [], links: PageLinks): Html | undefined {
	const runs = listBefore(current, earlier);
	return runs.length === 0
		? undefined
		: html`<p class="dim earlier">
					${links.compareWith ? t('Earlier runs. Select one to compare it with this one.') : t('Earlier runs')}
				</p>
				<ol class="runs" aria-label="${t('Earlier runs')}">
					${runs.map(({ report }) => runLink(report, current, links))}
				</ol>`;
}

function listBefore(current: Report, earlier: readonly KeptRun[]): KeptRun[] {
	return earlier.filter(({ report }) => report.takenAt < current.takenAt).slice(-maxRuns);
}

function row(name: string, values: readonly number[], format: (value: number) => string): Html | undefined {
	const known = values.filter(Number.isFinite);
	const [first, now] = [known[0], values.at(-1)];
	return first === undefined || now === undefined || !Number.isFinite(now) || known.length < 2
		? undefined
		: html`<tr>
				<th scope="row">${name}</th>
				<td class="chart">${sparkline(values)}</td>
				<td>${format(first)}</td>
				<td>${format(now)}</td>
			</tr> `;
}

/** Starts at 0, so that small changes look small. Runs without the value are left out. */
function sparkline(values: readonly number[]): Html {
	const max = Math.max(...values) || 1;
	const points = values.flatMap((value, index) =>
		Number.isFinite(value)
			? [`${Math.round((index / (values.length - 1)) * width)},${Math.round((1 - value / max) * (height - 4)) + 2}`]
			: [],
	);
	return html`<svg class="trend" viewBox="0 0 ${width} ${height}" preserveAspectRatio="none" aria-hidden="true">
		<polyline points="${points.join(' ')}" />
	</svg>`;
}

function runLink(report: Report, now: Report, { compareWith }: PageLinks): Html {
	const severity = findingsOf(report)[0]?.severity;
	const worst = (severity ?? 'info') === 'info' && (report.crashed || isMostlyUnknown(report)) ? 'unknown' : severity;
	const sign = { error: '✕', warning: '!', unknown: '?', info: '✓', none: '✓' }[worst ?? 'none'];
	const age = t('{0} earlier', formatRoughly(now.takenAt - report.takenAt));
	const doubt = report.crashed ? t('Could not check everything.') : t('Most checks could not run.');
	const title = worst ? `${age}: ${worst === 'unknown' ? doubt : severityWord(worst)}` : age;
	const content = html`<span class="visually-hidden">${title}</span><span aria-hidden="true">${sign}</span>`;
	return compareWith
		? html`<li class="${worst ?? ''}">
				<a href="${compareWith(report.takenAt)}" title="${t('Compare with this run')}, ${title}">${content}</a>
			</li>`
		: html`<li class="${worst ?? ''}" title="${title}">${content}</li>`;
}
