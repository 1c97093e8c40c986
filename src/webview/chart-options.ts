import uPlot from 'uplot';
import type { Figure, TrendPoint } from '../model/trends.ts';
import { formatFigure, type ChartedMember } from '../report/page/chart-data.ts';

export interface ChartFrame {
	readonly element: HTMLElement;
	readonly figure: Figure;
	readonly members: readonly ChartedMember[];
}

/** For `uPlot.join`: a gap also covers the times at which only other lines have a point. */
const expandGaps = 2;

const byteSteps = Array.from({ length: 45 }, (_, exponent) => 2 ** exponent);

/** The leader has a lane for each member, with a thin line while it responds and a thick one while it leads. */
export function toColumns({ figure, members }: ChartFrame): uPlot.AlignedData {
	const tables = members.map(({ lines: { [figure]: line } }, lane): uPlot.AlignedData => {
		const times = line.map(({ at }) => at);
		const inLane = (isShown: (point: TrendPoint) => boolean) => line.map(point => (isShown(point) ? lane : null));
		return figure === 'leader'
			? [times, inLane(({ value }) => value !== null), inLane(({ value }) => value === 1)]
			: [times, line.map(({ value }) => value)];
	});
	return uPlot.join(
		tables,
		tables.map(table => table.map(() => expandGaps)),
	);
}

/** Colors are functions, so that each drawing reads those of the current theme. */
export function createOptions(frame: ChartFrame, readout: HTMLElement): uPlot.Options {
	const { element, figure, members } = frame;
	const paint = (variable: string) => () => readColor(element, variable);
	const line = ({ color, dashes }: ChartedMember, width: number, dash = dashes): uPlot.Series => ({
		stroke: paint(color),
		width,
		dash: dash.map(length => length * devicePixelRatio),
		points: { show: false, filter: findLonePoints, size: Math.max(4, width), width: 0, fill: paint(color) },
	});
	const axis: uPlot.Axis = {
		stroke: paint('--dim'),
		font: `11px ${getComputedStyle(element).fontFamily}`,
		grid: { stroke: paint('--grid'), width: 1 },
		ticks: { show: false },
		gap: 4,
	};
	const series = members.flatMap(each => (figure === 'leader' ? [line(each, 1), line(each, 8, [])] : line(each, 2)));
	return {
		width: element.clientWidth,
		height: element.clientHeight,
		ms: 1,
		padding: [8, 6, 0, 0],
		legend: { show: false },
		select: { show: false, left: 0, top: 0, width: 0, height: 0 },
		cursor: { show: figure !== 'leader', y: false, drag: { x: false, setScale: false }, points: { show: false } },
		series: [{}, ...series],
		scales: {
			y:
				figure === 'leader'
					? { dir: -1, range: [-0.5, members.length - 0.5] }
					: { range: (_, _min, max) => [0, (max || 1) * 1.1] },
		},
		axes: [
			{
				...axis,
				size: 24,
				gap: 8,
				space: 64,
				values: (plot, times, _axis, _space, step) => labelTimes(plot, times, step),
			},
			{ ...axis, ...(figure === 'leader' ? laneAxis(members) : valueAxis(figure)) },
		],
		hooks: { setCursor: [plot => (readout.textContent = describeCursor(plot, frame))] },
	};
}

function valueAxis(figure: Figure): uPlot.Axis {
	return {
		size: 54,
		space: 22,
		values: (_, values) => values.map(value => formatFigure(figure, value)),
		...((figure === 'size' || figure === 'sizeInUse') && { incrs: byteSteps }),
	};
}

function laneAxis(members: readonly ChartedMember[]): uPlot.Axis {
	const longest = Math.max(...members.map(({ label }) => label.length));
	return {
		size: Math.min(150, Math.max(54, longest * 7 + 8)),
		space: 1,
		grid: { show: false },
		splits: members.map((_, lane) => lane),
		values: members.map(({ label }) => label),
	};
}

/** A canvas knows neither CSS variables nor `light-dark()`. */
function readColor(element: HTMLElement, variable: string): string {
	const probe = element.appendChild(document.createElement('span'));
	probe.style.color = `var(${variable})`;
	const { color } = getComputedStyle(probe);
	probe.remove();
	return color;
}

/** A value between two gaps has no line, so it gets a dot. */
function findLonePoints({ data }: uPlot, series: number): number[] {
	const own = Array.from(data[series] ?? [], (value, index) => ({ value, index })).filter(
		({ value }) => value !== undefined,
	);
	const hasValue = (at: number) => (own[at]?.value ?? null) !== null;
	return own.filter((_, at) => hasValue(at) && !hasValue(at - 1) && !hasValue(at + 1)).map(({ index }) => index);
}

/** A label at the right edge would be cut off. */
function labelTimes(plot: uPlot, times: readonly number[], stepMs: number): (string | null)[] {
	const end = plot.valToPos(plot.scales['x']?.max ?? 0, 'x') - (stepMs < 60_000 ? 20 : 10);
	return times.map(at => (plot.valToPos(at, 'x') > end ? null : formatTime(at, stepMs)));
}

function formatTime(at: number, stepMs = 0): string {
	const timeStyle = stepMs < 60_000 ? 'medium' : 'short';
	return new Date(at).toLocaleTimeString(document.documentElement.lang, { timeStyle, hourCycle: 'h23' });
}

/** The values below the mouse pointer. */
function describeCursor({ cursor: { idx }, data: [times, ...columns] }: uPlot, frame: ChartFrame): string {
	if (idx === null || idx === undefined) {
		return '';
	}
	const values = frame.members.map(({ label }, index) => {
		const value = columns[index]?.[idx];
		return `${label}: ${typeof value === 'number' ? formatFigure(frame.figure, value) : '–'}`;
	});
	return [formatTime(times[idx] ?? 0), ...values].join('\n');
}
