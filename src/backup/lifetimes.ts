import type { KubeObject } from '../model/kubernetes.ts';
import type { KeptChange, KeptHistory } from '../storage/format/kept-history.ts';
import { isUnreadable, storedObject, type Unreadable } from './stored-object.ts';

/** One object under a key. An object that is created again is another one. */
export interface Lifetime {
	readonly key: string;
	/** Newest first, never empty. */
	readonly changes: readonly KeptChange[];
	/** The revision that removed it; undefined if it exists, or if that revision was compacted. */
	readonly end: number | undefined;
	/** Whether only free pages show it: it is deleted, and newer versions can be missing. */
	readonly isCompacted: boolean;
	/** Whether the key has another object at the newest revision. */
	readonly existsAgain: boolean;
}

export interface Version {
	readonly revision: number;
	readonly createRevision: number;
	readonly object: KubeObject | Unreadable;
}

/** The objects that a key has had, newest first. */
export function lifetimesOf(history: KeptHistory, key: string): Lifetime[] {
	const kept = history.changes(key);
	const exists = kept[0]?.isTombstone === false;
	const found: Lifetime[] = [];
	let end: number | undefined;
	let changes: KeptChange[] = [];
	for (const change of kept) {
		if (change.isTombstone) {
			[end, changes] = [change.main, []];
		} else if (changes.push(change) === 1) {
			found.push({ key, changes, end, isCompacted: false, existsAgain: exists && end !== undefined });
		}
	}
	const freed = found.some(each => each.end !== undefined) ? undefined : freedLifetime(history, key, found[0]);
	return freed ? [...found, freed] : found;
}

function freedLifetime(history: KeptHistory, key: string, present: Lifetime | undefined): Lifetime | undefined {
	const all = history.changesWithFreed(key);
	const [newest] = present?.changes ?? [];
	if (all.length === (present?.changes.length ?? 0)) {
		return undefined;
	}
	const created = newest ? history.read(key, newest).createRevision : Infinity;
	const freed = all.filter(({ isTombstone, main }) => !isTombstone && main < created);
	const uidOf = (change: KeptChange | undefined) => change && storedObject(history.read(key, change)).metadata?.uid;
	// For a change in the WAL, `created` can be too late. Only the UID shows another object.
	const own = freed.length > 0 ? uidOf(newest) : undefined;
	const isOther = (change: KeptChange | undefined) => !present || (own !== undefined && (uidOf(change) ?? own) !== own);
	const last = isOther(freed.at(-1)) ? freed.find(isOther) : undefined;
	if (!last) {
		return undefined;
	}
	const uid = uidOf(last);
	const changes = freed.filter(change => change === last || (change.main < last.main && uidOf(change) === uid));
	const end = all.findLast(({ isTombstone, main }) => isTombstone && main > last.main)?.main;
	return { key, changes, end, isCompacted: true, existsAgain: present !== undefined };
}

export function isDeleted({ end, isCompacted }: Lifetime): boolean {
	return end !== undefined || isCompacted;
}

function versionOf(history: KeptHistory, key: string, change: KeptChange): Version {
	const pair = history.read(key, change);
	return { revision: change.main, createRevision: pair.createRevision, object: storedObject(pair) };
}

/** The first revision at which the object was marked for deletion; undefined if it never was. */
export function markedAt(history: KeptHistory, { key, changes }: Lifetime): number | undefined {
	let first: number | undefined;
	for (const change of changes) {
		const { metadata } = versionOf(history, key, change).object;
		// Helm marks the record of a release with a label while it deletes the objects.
		const isUninstalled = metadata?.labels?.['owner'] === 'helm' && metadata.labels['status']?.startsWith('uninstall');
		if (!metadata?.deletionTimestamp && !isUninstalled) {
			break;
		}
		first = change.main;
	}
	return first;
}

/** The last version before a revision. If its value is lost or there is none, the next one. */
export function versionBefore(history: KeptHistory, { key, changes }: Lifetime, revision: number): Version {
	const later = changes.filter(({ main }) => main >= revision).reverse();
	const candidates = [...changes.slice(later.length, later.length + 1), ...later];
	const change = candidates.find(({ isLost }) => !isLost) ?? candidates[0];
	if (!change) {
		throw new Error(`${key} has a lifetime without changes.`);
	}
	return versionOf(history, key, change);
}

/** The last version of the object that a key had at a revision. */
export function objectAt(history: KeptHistory, key: string, revision: number): (StoredVersion & Version) | undefined {
	const lifetime = lifetimesOf(history, key).findLast(
		({ end, isCompacted }) => (end ?? (isCompacted ? history.oldest : Infinity)) > revision,
	);
	const version = lifetime && versionBefore(history, lifetime, Infinity);
	return version && !isUnreadable(version.object) ? { ...version, key, object: version.object } : undefined;
}

/** A readable object, and where the backup has it. */
export interface StoredVersion {
	readonly key: string;
	readonly revision: number;
	readonly object: KubeObject;
}
