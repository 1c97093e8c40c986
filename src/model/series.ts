import type { Facts, FactSample } from './facts.ts';

/** The pause before `statusesLater`. */
const secondLookMs = 500;

/** The samples of any facts, oldest first. Those of a single run have one, or two if the members were asked again. */
export function readSeries(facts: Partial<Facts>): readonly FactSample[] {
	const { series, now = 0, statusesLater = [] } = facts;
	const later = statusesLater.length > 0 ? [{ at: now + secondLookMs, facts: { statuses: statusesLater } }] : [];
	return series ?? [{ at: now, facts: pickSampledFacts(facts) }, ...later];
}

/** The facts that a sample keeps. */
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

/** Whether these are the facts of a cluster that is watched, and not of a single run. */
export function isPolled({ series }: Partial<Pick<Facts, 'series'>>): boolean {
	return series !== undefined;
}

/** Whether the newest facts come from a poll, and the details that safe steps need were not read after it. */
export function lacksDetails({ series }: Partial<Pick<Facts, 'series'>>): boolean {
	return series?.at(-1)?.isPoll === true;
}

/** The facts with the mark that `lacksDetails` reads. */
export function markLackingDetails(facts: Partial<Facts>): Partial<Facts> {
	const { series = [], now = 0 } = facts;
	return { ...facts, series: [...series, { at: now, isPoll: true, facts: {} }] };
}
