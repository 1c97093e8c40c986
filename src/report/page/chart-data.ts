import { formatBytes } from '../../base/bytes.ts';
import { formatDuration } from '../../base/duration.ts';
import type { Figure, MemberTrend, Trends } from '../../model/trends.ts';
import { memberLabel, shortMemberLabel } from '../member-label.ts';

/** What the script of the page draws. */
export interface ChartData {
	/** The end of the time axis, in milliseconds since 1970. */
	readonly at: number;
	readonly members: readonly ChartedMember[];
}

export interface ChartedMember extends Pick<MemberTrend, 'lines'> {
	readonly label: string;
	/** A CSS variable of the page's style. */
	readonly color: string;
	/** Lengths of dashes and spaces, so that color is not required. */
	readonly dashes: readonly number[];
}

const patterns = [[], [7, 4], [2, 3], [10, 3, 2, 3], [14, 5], [2, 7], [8, 3, 2, 3, 2, 3]];
const colorCount = 6;

/** Sorted by name, so that a member has the same line in every window. */
export function toChartData({ at, members }: Trends): ChartData {
	const sorted = members.toSorted((a, b) => memberLabel(a).localeCompare(memberLabel(b), 'en', { numeric: true }));
	return {
		at,
		members: sorted.map((member, index) => ({
			label: shortMemberLabel(member, members),
			color: `--line-${index % colorCount}`,
			dashes: patterns[index % patterns.length] ?? [],
			lines: member.lines,
		})),
	};
}

/** Latencies are estimates from the buckets of a histogram, so they get two digits. */
export function formatFigure(figure: Figure, value: number): string {
	return figure === 'size' || figure === 'sizeInUse'
		? formatBytes(value)
		: formatDuration(Number(value.toPrecision(2)));
}
