import type { KeyStore } from './key-store.ts';
import { mapKeyOf } from './live-keys.ts';

/** The last change of a key, without its value. */
export interface KeySum {
	readonly revision: number;
	/** Checksum of the key and its value. */
	readonly sum: number;
}

export type KeySums = ReadonlyMap<string, KeySum>;

/** The keys that exist at a revision, by `mapKeyOf`. From the compaction revision on, the result does not depend on it. */
export function* keySumsAt(
	store: KeyStore,
	at: number,
	checksum: (...parts: readonly Uint8Array[]) => number,
): Generator<undefined, KeySums> {
	const live = new Map<string, KeySum>();
	for (const { key, value, revision } of store.changes()) {
		if (revision.main > at) {
			break;
		}
		if (revision.isTombstone) {
			live.delete(mapKeyOf(key));
		} else {
			live.set(mapKeyOf(key), { revision: revision.main, sum: checksum(key, value) });
		}
		yield;
	}
	return live;
}
