import { takeWorst, type Candidate } from './candidate.ts';
import type { ActionWriter } from './write-action.ts';

/** Makes one candidate of those that have the same ID and `sameFault.key`. It takes the position of the first. */
export function joinEqual(candidates: readonly Candidate[], write: ActionWriter): Candidate[] {
	const groups = Map.groupBy(candidates, each => {
		const { sameFault } = each.proposed;
		return sameFault ? JSON.stringify([each.id, sameFault.key]) : each;
	});
	return [...groups.values()].flatMap(([first, ...others]) =>
		first ? [others.length === 0 ? first : join(first, others, write)] : [],
	);
}

function join(first: Candidate, others: readonly Candidate[], write: ActionWriter): Candidate {
	const all = [first, ...others];
	const parts = all.map(({ proposed }) => proposed);
	const actions = new Map(parts.map(({ action }) => [JSON.stringify(action), action]));
	const proposed = {
		...first.proposed,
		evidence: [...new Set(parts.flatMap(({ evidence }) => evidence))],
		action: [...actions.values()].flat(),
		breaks: parts.flatMap(({ breaks = [] }) => breaks),
		misses: parts.flatMap(({ misses = [] }) => misses),
		...takeWorst(parts),
		...first.proposed.sameFault?.describe([...new Set(parts.flatMap(({ sameFault }) => sameFault?.place ?? []))]),
	};
	const isProved = all.every(each => each.isProved);
	return {
		...first,
		isProved,
		isFallback: all.every(({ isFallback }) => isFallback),
		proposed,
		steps: write(proposed.action, isProved),
		findings: [...new Set(all.flatMap(({ findings }) => findings))],
	};
}
