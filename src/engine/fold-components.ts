import { accountsFor } from './component.ts';
import { takeWorst, type Candidate } from './candidate.ts';
import { canLeadTo } from './premises.ts';

/**
 * Removes each candidate that only misses components whose fault another one names, whichever sources the two have. That one gets
 * its findings, and is at least as urgent.
 */
export function foldByComponents(candidates: readonly Candidate[]): Candidate[] {
	const remaining = new Map(candidates.entries());
	for (const [index, effect] of remaining) {
		const { misses = [], span } = effect.proposed;
		const others =
			misses.length > 0 ? [...remaining].sort(([, a], [, b]) => Number(a.isFallback) - Number(b.isFallback)) : [];
		const roots = misses.map(missed =>
			others.find(
				([other, { proposed, isFallback }]) =>
					other !== index &&
					!(missed.needsReason && isFallback) &&
					canLeadTo(proposed.span, span) &&
					proposed.breaks?.some(broken => accountsFor(broken, missed)),
			),
		);
		const [first] = roots;
		if (first && !roots.includes(undefined)) {
			const [position, root] = first;
			remaining.set(position, addEffect(root, effect));
			remaining.delete(index);
		}
	}
	return [...remaining.values()];
}

function addEffect(root: Candidate, effect: Candidate): Candidate {
	const both = [root.proposed, effect.proposed];
	const breaks = both.flatMap(each => each.breaks ?? []);
	return {
		...root,
		proposed: { ...root.proposed, ...takeWorst(both), breaks },
		findings: [...new Set([...root.findings, ...effect.findings])],
	};
}
