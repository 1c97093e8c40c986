import { seriesKey, samplesOf } from './counters.ts';
import type { Sample } from '../../model/facts.ts';

/** Number of samples up to `bound` (cumulative). */
export interface Bucket {
	/** In the unit of the family, usually seconds; `Infinity` for the last bucket. */
	readonly bound: number;
	readonly count: number;
}

export interface Histogram {
	/** Without `le`. */
	readonly labels: Sample['labels'];
	/** In ascending order. */
	readonly buckets: readonly Bucket[];
}

/** Bounds of a quantile: above `lower`, and at most `upper`. */
export interface Quantile {
	readonly lower: number;
	/** `Infinity` in the last bucket. */
	readonly upper: number;
	/** Interpolated within the bucket; the lower bound in the last one. */
	readonly estimate: number;
}

/** The histograms of a family, one for each set of labels. */
export function histogramsOf(samples: readonly Sample[], family: string): Histogram[] {
	const byKey = new Map<string, { labels: Sample['labels']; buckets: Bucket[] }>();
	for (const { labels, value } of samplesOf(samples, `${family}_bucket`)) {
		const { le, ...rest } = labels;
		const key = seriesKey(rest);
		const histogram = byKey.get(key) ?? { labels: rest, buckets: [] };
		histogram.buckets.push({ bound: boundOf(le), count: value });
		byKey.set(key, histogram);
	}
	return [...byKey.values()].map(histogram => ({ ...histogram, buckets: histogram.buckets.sort(byBound) }));
}

/** Prometheus writes `+Inf`; some tools write `Inf`. */
function boundOf(le: string | undefined): number {
	return le?.endsWith('Inf') ? Infinity : Number(le);
}

function byBound(a: Bucket, b: Bucket): number {
	// Not by subtraction: two infinite bounds would give NaN.
	return a.bound < b.bound ? -1 : 1;
}

/** The sum of histograms of one family, which have the same bounds. */
export function mergedOf(histograms: readonly Histogram[]): Histogram | undefined {
	const counts = new Map<number, number>();
	for (const { bound, count } of histograms.flatMap(({ buckets }) => buckets)) {
		counts.set(bound, (counts.get(bound) ?? 0) + count);
	}
	const buckets = [...counts].map(([bound, count]) => ({ bound, count })).sort(byBound);
	return buckets.length > 0 ? { labels: {}, buckets } : undefined;
}

/** The samples between two reads; `undefined` if a counter was reset. */
export function differenceOf(before: Histogram | undefined, after: Histogram): Histogram | undefined {
	const counts = new Map(before?.buckets.map(({ bound, count }) => [bound, count]));
	const buckets = after.buckets.map(({ bound, count }) => ({ bound, count: count - (counts.get(bound) ?? 0) }));
	return buckets.some(({ count }) => count < 0) ? undefined : { labels: after.labels, buckets };
}

export function countOf({ buckets }: Histogram): number {
	return buckets.at(-1)?.count ?? 0;
}

/** The minimum number of samples above `limit`: those after the bucket that contains it. */
export function countAbove(histogram: Histogram, limit: number): number {
	const below = histogram.buckets.find(({ bound }) => bound >= limit);
	return countOf(histogram) - (below?.count ?? 0);
}

/** The maximum number of samples above `limit`: includes the bucket that contains it. */
export function countBeyond(histogram: Histogram, limit: number): number {
	const below = histogram.buckets.filter(({ bound }) => bound <= limit).at(-1);
	return countOf(histogram) - (below?.count ?? 0);
}

/** Like `histogram_quantile` of Prometheus, with the bounds of the bucket; `undefined` without samples. */
export function quantileOf(histogram: Histogram, q: number): Quantile | undefined {
	const rank = q * countOf(histogram);
	const index = histogram.buckets.findIndex(({ count }) => count > 0 && count >= rank);
	const bucket = histogram.buckets[index];
	if (!bucket) {
		return undefined;
	}
	const lower = histogram.buckets[index - 1] ?? { bound: 0, count: 0 };
	const share = (rank - lower.count) / (bucket.count - lower.count);
	const estimate = bucket.bound === Infinity ? lower.bound : lower.bound + (bucket.bound - lower.bound) * share;
	return { lower: lower.bound, upper: bucket.bound, estimate };
}
