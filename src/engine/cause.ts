import type { Explanation, FoundCause } from '../model/cause.ts';
import type { FactName, Facts } from '../model/facts.ts';
import { findingKey, type Finding } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import type { Crashes } from './crashes.ts';

/** A cause answers "why, and what do I do first?"; a check answers "what is wrong?". One file each. */
export interface Cause<Need extends FactName = FactName, Use extends FactName = FactName> {
	readonly id: string;
	readonly title: string;
	/** Facts without which the cause cannot be judged. */
	readonly needs: readonly Need[];
	/** Optional facts that give more certainty. */
	readonly uses?: readonly Use[];
	/** IDs of the checks whose findings may follow from this cause. */
	readonly explains: readonly string[];
	/** Names only the part that failed, not the reason: used if no other cause explains the findings. */
	readonly isFallback?: true;
	/** Yields an explanation if the facts prove the cause. Pure. `findings` are those of the checks in `explains`. */
	find(
		facts: Pick<Facts, Need> & Partial<Pick<Facts, Use>>,
		findings: readonly Finding[],
	): Iterable<Explanation & { /** Default: all of `findings`. */ readonly explains?: readonly Finding[] }>;
}

/** Infers the facts that a cause needs, then widens the type so that causes fit into one list. */
export function cause<const Need extends FactName, const Use extends FactName = never>(value: Cause<Need, Use>): Cause {
	// Safe because `findCauses` calls `find` only with every fact of `needs`.
	return value as unknown as Cause;
}

/** Yields every cause that explains at least one finding. */
export function* findCauses(
	causes: readonly Cause[],
	facts: Partial<Facts>,
	findings: readonly Finding[],
	crashes: Crashes,
): Generator<void, FoundCause[]> {
	const found: FoundCause[] = [];
	for (const each of causes) {
		found.push(...(yield* crashes.contain(each.id, findCause(each, facts, findings), () => [])));
	}
	return found;
}

function* findCause(each: Cause, facts: Partial<Facts>, findings: readonly Finding[]): Generator<void, FoundCause[]> {
	const found: FoundCause[] = [];
	const possible = findings.filter(({ check }) => each.explains.includes(check));
	if (possible.length > 0 && each.needs.every(name => facts[name] !== undefined)) {
		// Safe because every fact of `needs` is present.
		for (const { explains = possible, ...explanation } of each.find(facts as Facts, possible)) {
			if (explains.length > 0) {
				found.push({
					...explanation,
					cause: each.id,
					title: t(each.title),
					isFallback: each.isFallback ?? false,
					explains: explains.map(findingKey),
				});
			}
		}
	}
	yield;
	return found;
}
