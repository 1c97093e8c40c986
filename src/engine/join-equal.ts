import { worstImpact } from '../model/impact.ts';
import type { Candidate } from './candidate.ts';
import { writeSteps, type CommandWriter } from './commands.ts';

/** Makes one candidate of those that have the same ID and `sameFault.key`. It takes the position of the first. */
export function joinEqual(candidates: readonly Candidate[], writer: CommandWriter | undefined): Candidate[] {
	const groups = Map.groupBy(candidates, each => {
		const { sameFault } = each.proposed;
		return sameFault ? JSON.stringify([each.id, sameFault.key]) : each;
	});
	return [...groups.values()].flatMap(([first, ...others]) =>
		first ? [others.length === 0 ? first : join(first, others, writer)] : [],
	);
}

function join(first: Candidate, others: readonly Candidate[], writer: CommandWriter | undefined): Candidate {
	const all = [first, ...others];
	const parts = all.map(({ proposed }) => proposed);
	const actions = new Map(parts.map(({ action }) => [JSON.stringify(action), action]));
	const proposed = {
		...first.proposed,
		evidence: [...new Set(parts.flatMap(({ evidence }) => evidence))],
		action: [...actions.values()].flat(),
		impact: worstImpact(parts.map(({ impact }) => impact)),
		...first.proposed.sameFault?.describe([...new Set(parts.flatMap(({ sameFault }) => sameFault?.place ?? []))]),
	};
	return {
		...first,
		isFallback: all.every(({ isFallback }) => isFallback),
		proposed,
		steps: writeSteps(proposed.action, writer),
		findings: [...new Set(all.flatMap(({ findings }) => findings))],
	};
}
