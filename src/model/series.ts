import type { Facts, FactSample } from './facts.ts';

type Timed = Partial<Pick<Facts, 'now' | 'series'>>;

/** The pause before `statusesLater`. */
const secondLookMs = 500;

/** How long a report repeats what only a diagnosis observes, such as writes and ready nodes. */
const diagnosisHoldsMs = 30_000;

/** The samples of any facts, oldest first. Those of a single run have one, or two if the members were asked again. */
export function readSeries(facts: Partial<Facts>): readonly FactSample[] {
	const { series, now = 0, statusesLater = [] } = facts;
	const later = statusesLater.length > 0 ? [{ at: now + secondLookMs, facts: { statuses: statusesLater } }] : [];
	return series ?? [{ at: now, facts: pickSampledFacts(facts) }, ...later];
}

/** The facts that a sample keeps. They are small, so that a series can have many. */
export function pickSampledFacts(facts: Partial<Facts>): FactSample['facts'] {
	const { statuses, memberLists, linearizableReads, health, apiServerHealth } = facts;
	return {
		...(statuses && { statuses }),
		...(memberLists && { memberLists }),
		...(linearizableReads && { linearizableReads }),
		...(health && { health }),
		...(apiServerHealth && { apiServerHealth }),
	};
}

/** Whether the newest facts come from a poll. All others are then as old as `now`, the start of the diagnosis. */
export function isPolled({ series }: Timed): boolean {
	return series?.at(-1)?.isPoll === true;
}

/** The time of the newest sample, for a check of something that a poll reads again. */
export function findNewestTime({ now = 0, series }: Timed): number {
	return Math.max(now, series?.at(-1)?.at ?? now);
}

/** The sampled facts as the diagnosis read them, for a check that compares them with what only a diagnosis reads. */
export function findDiagnosedSample({ now, series }: Timed): FactSample['facts'] | undefined {
	return series?.find(({ at, isPoll }) => at === now && !isPoll)?.facts;
}

/** Whether what only a diagnosis observes is too old to be told as the present state. */
export function isDiagnosisOld(facts: Timed): boolean {
	return isPolled(facts) && findNewestTime(facts) - (facts.now ?? 0) >= diagnosisHoldsMs;
}

/** Whether the replies of the members are those of an old diagnosis, because polls reach only the API server. */
export function areMembersUnseen(facts: Timed): boolean {
	const newest = facts.series?.at(-1)?.facts;
	return isDiagnosisOld(facts) && !newest?.statuses && !newest?.health;
}
