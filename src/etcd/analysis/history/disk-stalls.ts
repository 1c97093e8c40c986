import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import type { MetricsWindow } from '../../../model/facts.ts';
import { labelOf, type Answered } from '../../../model/reply.ts';
import { newestOf, sinceStartWords, uptimeMs, watchOf, windowWords } from '../counters.ts';
import {
	countAbove,
	countBeyond,
	countOf,
	differenceOf,
	histogramsOf,
	mergedOf,
	type Histogram,
} from '../histogram.ts';
import { verySlowMs } from '../latency.ts';

/** The syncs of a member that took longer than an election timeout. Each is one sample, which no percentile shows. */
export interface Stalls {
	readonly reply: Answered<MetricsWindow>;
	readonly inWindow: number;
	readonly sinceStart: number;
	/** The slowest one took longer than this, in the window or else since the start. */
	readonly longestMs: number;
	/** Since the start, at least. */
	readonly lostMs: number;
	/** They come so often that the next one is to be expected within minutes. */
	readonly isFrequent: boolean;
	/** The time at which the newest sample was taken. */
	readonly at: number;
}

/** Fewer are single events. Quorum default. */
const minRecurring = 3;

/** Stalls before the window count if they came at least this often on average. Quorum default. */
const rareMs = 3_600_000;
const frequentMs = 300_000;

/** If the window should have had this many stalls and had none, they have ended. */
const expectedIfLasting = 3;

/** Undefined if there are none, if they are history, or if most syncs are slow, so that their mean says more. */
export function findStalls(
	reply: Answered<MetricsWindow>,
	family: string,
	limitMs: number,
	now: number,
): Stalls | undefined {
	const all = mergedOf(histogramsOf(newestOf(reply), family));
	const sinceStart = all ? countAbove(all, limitMs / 1000) : 0;
	if (!all || sinceStart === 0) {
		return undefined;
	}
	const watch = watchOf(reply);
	const recent = watch && differenceOf(mergedOf(histogramsOf(watch.first, family)), all);
	const inWindow = recent ? countAbove(recent, limitMs / 1000) : 0;
	const at = now + reply.answer.windowMs;
	const gapMs = (uptimeMs(newestOf(reply), at) ?? Infinity) / sinceStart;
	const hasEnded = recent !== undefined && countOf(recent) > 0 && reply.answer.windowMs >= expectedIfLasting * gapMs;
	const judged = recent && countOf(recent) > 0 ? recent : all;
	if (2 * countBeyond(judged, verySlowMs / 1000) >= countOf(judged)) {
		return undefined;
	}
	if (inWindow === 0 && (sinceStart < minRecurring || gapMs > rareMs || hasEnded)) {
		return undefined;
	}
	// The average of a process that has run for weeks hides stalls that began today.
	const isFrequent =
		inWindow > 1 || (sinceStart > 1 && gapMs < frequentMs) || (inWindow > 0 && sinceStart >= minRecurring);
	const longestMs = Math.max(...listSlow(recent && inWindow > 0 ? recent : all, limitMs).map(({ ms }) => ms));
	const lostMs = listSlow(all, limitMs).reduce((sum, { ms, count }) => sum + ms * count, 0);
	return { reply, inWindow, sinceStart, longestMs, lostMs, isFrequent, at };
}

/** The buckets above the limit that have samples, each with its lower bound in whole seconds. */
function listSlow({ buckets }: Histogram, limitMs: number): { readonly ms: number; readonly count: number }[] {
	return buckets.flatMap(({ count }, index) => {
		const { bound = 0, count: below = 0 } = buckets[index - 1] ?? {};
		const ms = bound < 1 ? bound * 1000 : Math.floor(bound) * 1000;
		return bound * 1000 >= limitMs && count > below ? [{ ms, count: count - below }] : [];
	});
}

export function describeStalls(
	{ reply, inWindow, sinceStart, longestMs, lostMs, at }: Stalls,
	limitMs: number,
): string {
	const [name, limit, longest] = [labelOf(reply), formatDuration(limitMs), formatDuration(longestMs)];
	if (sinceStart === 1) {
		return t('{0}: one sync took longer than {1} {2}.', name, longest, windowWords(reply.answer.windowMs));
	}
	const total = t(
		'{0}: {1} {1|sync|syncs} took longer than {2} {3}, together more than {4}.',
		name,
		sinceStart,
		limit,
		sinceStartWords(newestOf(reply), at),
		formatDuration(lostMs),
	);
	return reply.answer.second
		? `${total} ${t('In the last {0}: {1}.', formatDuration(reply.answer.windowMs), inWindow)}`
		: total;
}
