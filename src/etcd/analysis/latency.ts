import { increaseOf, sinceStartWords, watchOf, windowWords } from './counters.ts';
import { formatDuration } from '../../base/duration.ts';
import type { Facts, MetricsWindow, Sample } from '../../model/facts.ts';
import type { Outcome, Severity } from '../../model/finding.ts';
import {
	countBeyond,
	countOf,
	differenceOf,
	histogramsOf,
	mergedOf,
	quantileOf,
	type Histogram,
	type Quantile,
} from './histogram.ts';
import { answered, labelOf, type Answered } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** With fewer samples, the 99th percentile is not meaningful. */
export const fewestSamples = 20;

/** With few samples, the 99th percentile is the slowest one. Several must be slow, so that one outlier is ignored. */
const fewestSlow = 3;

/** The slower a disk, the fewer syncs it finishes. At this mean, `fewestSlow` samples are enough. */
export const verySlowMs = 100;

/** At this mean, one sample is enough. */
const extremelySlowMs = 1000;

export const walFsync = 'etcd_disk_wal_fsync_duration_seconds';
export const backendCommit = 'etcd_disk_backend_commit_duration_seconds';

/** The default election timeout. A sync that takes longer can cost the leader its role. */
export const stallMs = 1000;

/** The 99th percentile of a histogram in seconds, for one member and time span. */
export interface Latency {
	readonly reply: Answered<MetricsWindow>;
	readonly p99: Quantile;
	readonly count: number;
	/** 0 if it is not known. */
	readonly meanMs: number;
	readonly histogram: Histogram;
	readonly span: string;
}

/**
 * Returns the latency of every member with enough samples: those of the window, or since the process started if there
 * is only one sample. The others are yielded as unknown, with the message of `tooFew`.
 */
export function* latenciesOf(
	{ metrics, now }: Pick<Facts, 'metrics' | 'now'>,
	family: string,
	tooFew: (label: string, count: number, span: string) => string,
): Generator<Outcome, Latency[]> {
	const found: Latency[] = [];
	for (const reply of yield* answered(metrics, 'metrics')) {
		const histogram = yield* newSamplesOf(reply, family);
		if (histogram) {
			const span = spanOf(reply, now);
			const count = countOf(histogram);
			const latency = latencyOf(reply, histogram, span, timeSpentOn(reply, family).meanMs);
			if (latency) {
				found.push(latency);
			} else {
				yield { unknown: tooFew(labelOf(reply), count, span) };
			}
		}
	}
	return found;
}

/** `undefined` with too few samples. */
export function latencyOf(
	reply: Answered<MetricsWindow>,
	histogram: Histogram,
	span: string,
	meanMs = 0,
): Latency | undefined {
	const count = countOf(histogram);
	const isEnough = count >= (meanMs >= extremelySlowMs ? 1 : meanMs >= verySlowMs ? fewestSlow : fewestSamples);
	const p99 = isEnough ? quantileOf(histogram, 0.99) : undefined;
	return p99 && { reply, p99, count, meanMs, histogram, span };
}

/** From the sum of a histogram, in the window or else since the process started. Both are 0 without samples. */
export function timeSpentOn(
	reply: Answered<MetricsWindow>,
	family: string,
): { readonly totalMs: number; readonly meanMs: number } {
	const { first, second } = reply.answer;
	const span = watchOf(reply) ?? { first: [], second: second ?? first };
	const count = increaseOf(span, `${family}_count`);
	const totalMs = count === 0 ? 0 : increaseOf(span, `${family}_sum`) * 1000;
	return { totalMs, meanMs: totalMs / Math.max(1, count) };
}

function* newSamplesOf(reply: Answered<MetricsWindow>, family: string): Generator<Outcome, Histogram | undefined> {
	const { first, second } = reply.answer;
	const merged = (samples: readonly Sample[]) => mergedOf(histogramsOf(samples, family));
	const newest = merged(second ?? first);
	if (!newest) {
		yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), family) };
		return undefined;
	}
	if (!second) {
		return newest;
	}
	const difference = watchOf(reply) && differenceOf(merged(first), newest);
	if (!difference) {
		yield { unknown: t('{0} restarted between the two metrics samples.', labelOf(reply)) };
	}
	return difference;
}

function spanOf({ answer }: Answered<MetricsWindow>, now: number): string {
	return answer.second ? windowWords(answer.windowMs) : sinceStartWords(answer.first, now + answer.windowMs);
}

/** Whether the percentile is above a limit in milliseconds, and more than a single outlier is. */
export function isSlower({ p99, histogram, meanMs }: Latency, limitMs: number): boolean {
	return (
		(meanMs >= extremelySlowMs && meanMs > limitMs) ||
		(p99.estimate * 1000 > limitMs && countBeyond(histogram, limitMs / 1000) >= fewestSlow)
	);
}

/** Only the window describes the present, so a figure since the start of the process is no error. */
export function rateLatency(latency: Latency, errorMs: number): Severity {
	return latency.reply.answer.second && isSlower(latency, errorMs) ? 'error' : 'warning';
}

/** Formats a percentile with the bounds of its bucket, because it is an estimate. */
export function quantileWords({ estimate, lower, upper }: Quantile): string {
	return upper === Infinity
		? t('over {0}', formatDuration(lower * 1000))
		: t('about {0} (between {1} and {2})', ...[estimate, lower, upper].map(s => formatDuration(s * 1000)));
}

/** The bounds alone, for buckets so wide that a guess within them would mislead. */
export function boundsWords({ lower, upper }: Quantile): string {
	return upper === Infinity
		? t('over {0}', formatDuration(lower * 1000))
		: t('between {0} and {1}', formatDuration(lower * 1000), formatDuration(upper * 1000));
}
