import type { Collected } from '../../engine/collect.ts';
import type { FactSample } from '../../model/facts.ts';
import { pickSampledFacts } from '../../model/series.ts';
import { describeSituation } from './situation.ts';

/** A sample of three members and their API server has about 7 kB. */
export const maxSamples = 120;
/** While nothing happens, one sample is kept for this time. */
const intervalMs = 10_000;

/** The facts of a poll, with a series that has the samples of the earlier polls and ends with its own. */
export function appendPoll(earlier: Collected | undefined, polled: Collected, takenAt: number): Collected {
	const { now = takenAt } = polled.facts;
	const sample: FactSample = { at: now, isPoll: true, facts: pickSampledFacts(polled.facts) };
	// A poll can hand over a part of its facts first, and the clock can be set back.
	const samples = [...(earlier?.facts.series ?? []).filter(({ at }) => at < now), sample];
	return { ...polled, facts: { ...polled.facts, now, series: limit(thinOut(samples)) } };
}

function thinOut(samples: readonly FactSample[]): readonly FactSample[] {
	const [kept, previous] = samples.slice(-3);
	const isClose = kept && previous && previous.at - kept.at < intervalMs;
	return isClose && isBetweenEqual(samples, samples.length - 2) ? samples.toSpliced(-2, 1) : samples;
}

/** The first and the last sample of each situation stay longest. */
function limit(samples: readonly FactSample[]): readonly FactSample[] {
	if (samples.length <= maxSamples) {
		return samples;
	}
	const repeated = samples.findIndex((_, index) => isBetweenEqual(samples, index));
	return samples.toSpliced(Math.max(0, repeated), 1).slice(-maxSamples);
}

function isBetweenEqual(samples: readonly FactSample[], index: number): boolean {
	const situations = samples.slice(Math.max(0, index - 1), index + 2).map(({ facts }) => describeSituation(facts));
	return situations.length === 3 && new Set(situations).size === 1;
}
