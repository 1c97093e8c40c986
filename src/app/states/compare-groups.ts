import { hash } from 'node:crypto';
import { memoize } from '../../base/memoize.ts';
import type { StateGroup, StateItem } from '../../model/states/kept-state.ts';
import type { Difference } from './state-source.ts';

/** An item is compared many times, and a deep comparison of all items of a large cluster would block the editor. */
export const digestOf = memoize((item: StateItem): string => hash('sha256', JSON.stringify(item), 'base64'));

/** The items that differ between two readings of a group. What one of them could not read is neither new nor deleted. */
export function* compareGroups(earlier: StateGroup, present: StateGroup): Generator<void, Difference[]> {
	if (earlier.items === present.items) {
		return [];
	}
	const about = { source: present.source, node: present.node, since: earlier.readAt };
	const unmatched = new Map(earlier.items.map(item => [item.name, item]));
	const differences: Difference[] = [];
	for (const after of present.items) {
		const before = unmatched.get(after.name);
		unmatched.delete(after.name);
		if (before ? digestOf(before) !== digestOf(after) : wouldHave(earlier, after)) {
			differences.push({ ...about, before, after, item: after });
		}
		yield;
	}
	const deleted = [...unmatched.values()].filter(item => wouldHave(present, item));
	return [...differences, ...deleted.map(before => ({ ...about, before, item: before }))];
}

function wouldHave({ isComplete, namespaces = [] }: StateGroup, { object }: StateItem): boolean {
	return isComplete || namespaces.some(namespace => namespace === object?.namespace);
}

/** When the change was made, if the item shows it. Removing a field from an object leaves no time. */
export function findChangeTime({ before, after }: Difference): number | undefined {
	if (!before || !after || before.uid !== after.uid) {
		return after?.createdAt ?? after?.writtenAt;
	}
	const gapMs = (after.writtenAt ?? 0) - (before.writtenAt ?? before.createdAt ?? 0);
	// These times have whole seconds.
	return gapMs > 0 || (gapMs === 0 && after.by !== before.by) ? after.writtenAt : undefined;
}
