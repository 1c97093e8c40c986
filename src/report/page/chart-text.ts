import { t } from '../../base/localize.ts';
import type { Figure, TrendPoint } from '../../model/trends.ts';
import { formatFigure, type ChartedMember } from './chart-data.ts';
import { html, type Html } from './html.ts';

/** A time in milliseconds since 1970, as the user reads it. */
export type FormatTime = (ms: number) => string;

/** Of more periods, only the latest are listed. */
const maxPeriods = 3;

/** One chart as a table, for screen readers and for copying. */
export function chartText(title: string, figure: Figure, members: readonly ChartedMember[], time: FormatTime): Html {
	const heads = figure === 'leader' ? [t('Leader')] : [t('Now'), t('Lowest'), t('Highest')];
	const rows = members.map(({ label, lines: { [figure]: line } }) => {
		const values = figure === 'leader' ? [listPeriods(line, 1, time)] : summarize(figure, line, time);
		return html`<tr>
			<th scope="row">${label}</th>
			${[...values, listPeriods(line, null, time)].map(text => html`<td>${text}</td>`)}
		</tr>`;
	});
	return html`<table id="text-${figure}">
		<caption>
			${title}
		</caption>
		<thead>
			<tr>
				${[t('Member'), ...heads, t('No values')].map(head => html`<th scope="col">${head}</th>`)}
			</tr>
		</thead>
		<tbody>
			${rows}
		</tbody>
	</table>`;
}

function summarize(figure: Figure, line: readonly TrendPoint[], time: FormatTime): string[] {
	const values = line.flatMap(({ value }) => value ?? []);
	const [lowest, highest] = [Math.min(...values), Math.max(...values)];
	const peak = line.find(({ value }) => value === highest);
	const now = line.at(-1)?.value ?? null;
	if (!peak) {
		return ['–', '–', '–'];
	}
	const [low, high] = [formatFigure(figure, lowest), formatFigure(figure, highest)];
	return [now === null ? '–' : formatFigure(figure, now), low, low === high ? high : `${high} (${time(peak.at)})`];
}

/** The periods in which a line has this value. */
function listPeriods(line: readonly TrendPoint[], wanted: number | null, time: FormatTime): string {
	const changes = line.filter(({ value }, index) => (value === wanted) !== (line[index - 1]?.value === wanted));
	const periods = changes.flatMap(({ at, value }, index) => {
		const end = changes[index + 1];
		return value !== wanted ? [] : end ? t('{0} to {1}', time(at), time(end.at)) : t('since {0}', time(at));
	});
	return [...(periods.length > maxPeriods ? ['…'] : []), ...periods.slice(-maxPeriods)].join(', ') || '–';
}
