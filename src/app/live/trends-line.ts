import { detailedMs, keptMs, type TrendPoint } from '../../model/trends.ts';

/** Of old points, the lowest and the highest in each such period stay. */
const periodMs = 5 * 60_000;

/** Appends a value, or a gap for `null`. A line never starts with a gap, and has one point for each gap. */
export function appendPoint(line: readonly TrendPoint[], at: number, value: number | null): readonly TrendPoint[] {
	const last = line.at(-1);
	const isLate = last !== undefined && at <= last.at;
	return isLate || (value === null && (last?.value ?? null) === null) ? line : [...line, { at, value }];
}

/** Bounds the number of points. Peaks stay, and no gap is closed. */
export function thinOut(line: readonly TrendPoint[], now: number): readonly TrendPoint[] {
	const isOld = ({ at }: TrendPoint): boolean => at < now - detailedMs;
	const kept = line.filter(({ at }) => at >= now - keptMs);
	const old = kept.filter(point => isOld(point) && point.value !== null);
	const extremes = new Set([...Map.groupBy(old, ({ at }) => Math.floor(at / periodMs)).values()].flatMap(findExtremes));
	return kept
		.filter(point => !isOld(point) || point.value === null || extremes.has(point))
		.filter(({ value }, index, all) => value !== null || (all[index - 1]?.value ?? null) !== null);
}

/** Of equal values, these are the first and the last. */
function findExtremes(points: readonly TrendPoint[]): TrendPoint[] {
	const sorted = points.toSorted((a, b) => Number(a.value) - Number(b.value));
	return [...sorted.slice(0, 1), ...sorted.slice(-1)];
}
