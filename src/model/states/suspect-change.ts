import type { Change } from '../changes/change.ts';
import type { ChangeEntry } from '../course.ts';
import type { LeadItem } from '../shapes/lead-shape.ts';
import type { StateItem } from './kept-state.ts';

/** What would revert a change. */
export interface PutBack {
	readonly changes: readonly Change[];
	/** Set if someone may have made the change for safety. */
	readonly warning?: string | undefined;
}

/** A change of the report, with what the report does not store. */
export interface SuspectChange {
	readonly item: LeadItem;
	/** The same with the ID that links use, and with a text that omits the time. */
	readonly entry: ChangeEntry;
	/** The timeline has one entry for each host on which the change differs. */
	readonly inTimeline: readonly ChangeEntry[];
	/** One of the two is missing if the item was created or deleted. */
	readonly before: StateItem | undefined;
	readonly after: StateItem | undefined;
	/** Missing if Quorum does not know the whole old value, or if nothing fails. */
	readonly putBack?: PutBack | undefined;
	/** It is suspect, and no known reason of the failure speaks against it. */
	readonly isGuess: boolean;
	/** The signs of the fault that it may have caused. */
	readonly signs: readonly string[];
}

/** A change that can be put back. */
export type Guess = SuspectChange & { readonly putBack: PutBack };

/** The short report has this many. */
const maxGuesses = 3;

/** The changes that are worth a try, the most suspect first. */
export function listGuesses({ changes = [] }: { readonly changes?: readonly SuspectChange[] }): Guess[] {
	return changes.slice(0, maxGuesses).filter((each): each is Guess => each.isGuess && each.putBack !== undefined);
}
