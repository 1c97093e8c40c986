import type { FoundChange } from './change-words.ts';
import type { PresentFault, Relation } from './present-fault.ts';
import { closenesses } from './state-source.ts';

export interface RankedChange extends FoundChange, Relation {
	/** What fails depends on it, it is no daily routine, and it can have come first. */
	readonly isSuspect: boolean;
}

/** Objects and files have whole seconds, and the clocks of a cluster differ a little. */
const roundingMs = 3000;
/** A symptom follows most changes within this time. Quorum default. */
const closeMs = 300_000;

/**
 * The most suspect first: by whether what fails depends on it or names it, then by the time before the first symptom. Among changes
 * shortly before it, the closest dependency wins.
 */
export function* rankingChanges(
	changes: readonly FoundChange[],
	fault: PresentFault,
	now: number,
): Generator<void, RankedChange[]> {
	const ranked: { readonly change: RankedChange; readonly rank: readonly number[] }[] = [];
	for (const change of changes) {
		const symptomAt = fault.findSymptomTime();
		yield;
		const { at, difference, isRoutine } = change;
		const { closeness, isNamed } = fault.relate(change);
		// A symptom that the earlier state should have had is one of another fault.
		const isDated = symptomAt !== undefined && symptomAt > difference.since;
		const gapMs = at === undefined ? 0 : (isDated ? symptomAt : now) + roundingMs - at;
		const isLate = isDated && gapMs < 0;
		// A renewal can write a bad key, and a new application can be what fails.
		const isBadRoutine = difference.source === 'hosts' ? isNamed : closeness === 'own' && !difference.before;
		// What fails does so with its present settings, whenever it began to fail.
		const mayBeCause = closeness === 'own' || (closeness !== 'none' && !isLate);
		const isSuspect = mayBeCause && (!isRoutine || isBadRoutine);
		const rank = [
			Number(!isSuspect),
			Number(!isNamed || !isSuspect),
			Number(isRoutine && closeness !== 'own'),
			Number(isDated && Math.abs(gapMs) > closeMs),
			Number(isLate),
			-closenesses.indexOf(closeness),
			Math.abs(gapMs),
		];
		ranked.push({ change: { ...change, closeness, isNamed, isSuspect }, rank });
	}
	yield;
	ranked.sort((a, b) => a.rank.map((value, index) => value - (b.rank[index] ?? 0)).find(Boolean) ?? 0);
	return ranked.map(({ change }) => change);
}
