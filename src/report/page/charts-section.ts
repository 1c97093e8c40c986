import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { detailedMs, figures, keptMs, type Figure, type Trends } from '../../model/trends.ts';
import { toChartData, type ChartedMember } from './chart-data.ts';
import { chartText, type FormatTime } from './chart-text.ts';
import { html, prose, type Html } from './html.ts';

/** The rules for `.u-…` place the parts of uPlot. Red is left to errors. */
export const chartsStyle = `
.charts { --line-0: var(--vscode-charts-blue, light-dark(#0969da, #3794ff)); --line-1: var(--vscode-charts-yellow, light-dark(#9a6700, #cca700)); --line-2: var(--vscode-charts-purple, light-dark(#652d90, #b180d7));
 --line-3: var(--vscode-charts-green, light-dark(#1a7f37, #89d185)); --line-4: var(--fg); --line-5: var(--vscode-terminal-ansiCyan, light-dark(#0b7f99, #11a8cd)); margin-top: 18px; }
.charts > header, .legend { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 14px; } .charts h2 { padding: 0; } .legend { list-style: none; margin: 0; padding: 0; font-size: .92em; } .legend svg { margin-inline-end: 4px; vertical-align: middle; stroke-width: 2; }
.spans { margin-inline-start: auto; font-size: .92em; } .spans input { margin: 0 3px 0 8px; vertical-align: -2px; }
.figures { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 4px 12px; margin: 6px 0; } .figures figure { margin: 0; } .figures .wide { grid-column: 1 / -1; } figcaption { color: var(--dim); font-size: .92em; }
@container (max-width: 400px) { .figures { grid-template-columns: minmax(0, 1fr); } } @container (max-width: 360px) { .charts tbody td { white-space: normal; } }
.plot { position: relative; height: var(--height, 108px); } .plot .uplot, .u-over, .u-under, .u-axis { position: absolute; } .u-wrap { position: relative; user-select: none; } .plot canvas { display: block; width: 100%; height: 100%; }
.u-cursor-x { position: absolute; inset: 0 auto 0 0; border-right: 1px dashed var(--dim); pointer-events: none; } .plot .u-off, .readout:empty { display: none; }
.readout { position: absolute; z-index: 1; top: 100%; right: 0; padding: 2px 8px; border: 1px solid var(--line); background: var(--panel); font-size: .92em; white-space: pre; pointer-events: none; }
.charts table { margin-top: 8px; } .charts td:nth-last-child(-n + 2) { white-space: normal; } .charts tbody :is(th, td) { vertical-align: top; }
`;

/** Pixels for each member in the chart of the leader, and for its time axis. */
const [laneHeight, axisHeight] = [16, 32];

/** The frames and the text form of the charts. The script of the page draws into each `data-figure`. */
export function chartsSection(trends: Trends, formatTime: FormatTime): Html {
	const { at, members } = toChartData(trends);
	const drawn = figures.filter(figure => members.some(({ lines }) => lines[figure].length > 0));
	const isLong = members.some(({ lines }) => at - (lines.size[0]?.at ?? at) > detailedMs);
	return html`<section class="charts" id="charts">
		<header>
			<h2>${t('Over time')}</h2>
			<ul class="legend" aria-hidden="true">
				${members.map(legendItem)}
			</ul>
			${isLong ? spanChoice() : undefined}
		</header>
		<div class="figures" aria-hidden="true">${drawn.map(figure => frame(figure, members.length))}</div>
		${explainMissing(trends, drawn)}
		<details>
			<summary>${t('Charts as text')}</summary>
			${drawn.map(figure => chartText(nameFigure(figure), figure, members, formatTime))}
		</details>
	</section>`;
}

function nameFigure(figure: Figure): string {
	return {
		size: t('Database size'),
		sizeInUse: t('Size in use'),
		fsyncP99: t('WAL fsync (p99)'),
		peerRoundTrip: t('Peer round trip (median)'),
		leader: t('Leader'),
	}[figure];
}

function legendItem({ label, color, dashes }: ChartedMember): Html {
	return html`<li>
		<svg width="24" height="4" style="stroke: var(${color})">
			<line x2="24" y1="2" y2="2" stroke-dasharray="${dashes.join(' ') || 'none'}" /></svg
		>${label}
	</li>`;
}

function spanChoice(): Html {
	const choice = (ms: number, state?: Html) =>
		html`<label><input type="radio" name="span" value="${ms}" ${state} />${formatDuration(ms)}</label>`;
	return html`<div class="spans" role="radiogroup" aria-label="${t('Time range')}">
		${choice(detailedMs, html`checked`)}${choice(keptMs)}
	</div>`;
}

function frame(figure: Figure, memberCount: number): Html {
	const lanes = html`class="wide" style="--height: ${memberCount * laneHeight + axisHeight}px"`;
	return html`<figure id="chart-${figure}" ${figure === 'leader' ? lanes : undefined}>
		<figcaption>${nameFigure(figure)}</figcaption>
		<div class="plot" data-figure="${figure}"></div>
	</figure>`;
}

/** A latency without any value gets a sentence instead of an empty chart. */
function explainMissing({ members }: Trends, drawn: readonly Figure[]): Html | undefined {
	const hasMetrics = members.some(({ baselines }) => baselines.fsyncP99);
	const isResponding = members.some(({ lines }) => lines.size.at(-1)?.value !== null);
	const sentences = hasMetrics
		? [
				drawn.includes('fsyncP99') ? '' : t('WAL fsync: no write was measured yet.'),
				drawn.includes('peerRoundTrip') || members.length === 1 ? '' : t('Peer round trip: measured every 30 s.'),
			]
		: [
				isResponding && !drawn.includes('fsyncP99')
					? t('Latency charts need access to the etcd `/metrics` endpoint.')
					: '',
			];
	const text = sentences.join(' ').trim();
	return text === '' ? undefined : html`<p class="dim">${prose(text)}</p>`;
}
