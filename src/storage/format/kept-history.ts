import { datedChanges, type DatedChange } from './dated-changes.ts';
import { changesIn, indexKeys, type KeyIndex } from './key-index.ts';
import type { KeyStore } from './key-store.ts';
import type { KeyValue } from './key-value.ts';
import { bytesOf, mapKeyOf } from './live-keys.ts';
import { loggedValue, loggedWrites, type LoggedChange, type LoggedWrite } from './logged-changes.ts';
import type { Revision } from './mvcc-revision.ts';
import type { WalFile } from './wal/wal-log.ts';

/** An API server compacts every 5 minutes: a cluster of 150,000 pods keeps about as many changes as keys. */
const maxChanges = 20_000_000;
/** Quorum default: about 100 MB of memory. */
const maxFreedChanges = 1_000_000;

/** Decrypts a value. Returns others unchanged. */
export type Decrypt = (key: string, value: Uint8Array) => Uint8Array;

/** A change of a key, and where its value is: in the database, in the WAL, or in a free page. */
export interface KeptChange extends Revision {
	readonly logged?: LoggedChange;
	/** For a compacted change: the ID of the free page that still has it. */
	readonly freePage?: number;
	/** For a change in the WAL: the revision that created the key, if known. */
	readonly createRevision?: number;
	/** Whether the value was compacted and is not in the WAL. */
	readonly isLost?: true;
}

export type ChangeSource = 'database' | 'wal' | 'free page';

export function sourceOfChange({ logged, isLost, freePage }: KeptChange): ChangeSource {
	return freePage !== undefined ? 'free page' : logged || isLost ? 'wal' : 'database';
}

type ChangesByKey = ReadonlyMap<string, readonly KeptChange[]>;

/** What is known in addition to the revisions of the database. */
interface Recovered {
	/** All changes of keys that the WAL changes, newest first. */
	readonly merged: ChangesByKey;
	/** Changes that are only in free pages. Others between them can be missing. */
	readonly freed: ChangesByKey;
	readonly failed: readonly LoggedChange[];
}

/** The keys at any revision since the last compaction or the start of the WAL. Values are read when needed. */
export class KeptHistory {
	/** All keys in order, including deleted ones; see `mapKeyOf`. */
	readonly names: readonly string[];
	/** The first complete revision. */
	readonly oldest: number;
	readonly newest: number;
	/** Writes in the WAL that etcd rejected, because the key had changed. */
	readonly failed: readonly LoggedChange[];
	readonly #decrypt: Decrypt;
	readonly #store: KeyStore;
	readonly #index: KeyIndex;
	readonly #merged: ChangesByKey;
	readonly #freed: ChangesByKey;

	constructor(
		store: KeyStore,
		index: KeyIndex,
		{ merged, freed, failed }: Recovered,
		decrypt: Decrypt = (_, value) => value,
	) {
		this.#decrypt = decrypt;
		this.failed = failed;
		this.#store = store;
		this.#index = index;
		this.#merged = merged;
		this.#freed = freed;
		this.names = [...new Set([...index.keys.keys(), ...merged.keys(), ...freed.keys()])].sort();
		let [oldest, newest] = [Math.max(1, store.compactRevision()), 1];
		for (const { changes } of index.keys.values()) {
			newest = Math.max(newest, changes[0] ?? 0);
		}
		for (const [first] of merged.values()) {
			newest = Math.max(newest, first?.main ?? 0);
		}
		for (const changes of merged.values()) {
			oldest = Math.min(oldest, changes.findLast(({ logged }) => logged)?.main ?? oldest);
		}
		this.oldest = oldest;
		this.newest = Math.max(oldest, newest);
	}

	/** The keys with a prefix, in order, from `start` on. */
	*range(prefix: string, start = prefix): Generator<string> {
		let [low, high] = [0, this.names.length];
		while (low < high) {
			const middle = (low + high) >>> 1;
			[low, high] = (this.names[middle] ?? '') < start ? [middle + 1, high] : [low, middle];
		}
		for (let name = this.names[low]; name?.startsWith(prefix); name = this.names[++low]) {
			yield name;
		}
	}

	/** The known changes of a key, newest first. */
	changes(name: string): readonly KeptChange[] {
		const entry = this.#index.keys.get(name);
		return this.#merged.get(name) ?? (entry ? [...changesIn(entry)] : []);
	}

	/** `changes`, and older ones from free pages. Those have gaps, so they do not show the state at a revision. */
	changesWithFreed(name: string): readonly KeptChange[] {
		return [...this.changes(name), ...(this.#freed.get(name) ?? [])].sort((a, b) => b.main - a.main);
	}

	/** The key as it was at a revision; undefined if it did not exist. */
	at(name: string, revision: number): KeyValue | undefined {
		const change = this.changes(name).find(({ main }) => main <= revision);
		return change && !change.isTombstone ? this.read(name, change) : undefined;
	}

	/** A lost value is empty: also one that a running etcd has compacted since. */
	read(name: string, change: KeptChange): KeyValue {
		const { logged, main } = change;
		const stored = this.#stored(change);
		const value = (logged && loggedValue(logged)) ?? new Uint8Array();
		const { createRevision = main } = change;
		const pair = stored ?? { key: bytesOf(name), value, createRevision, modRevision: main, version: 0 };
		return { ...pair, value: this.#decrypt(name, pair.value) };
	}

	#stored(change: KeptChange): KeyValue | undefined {
		if (change.freePage === undefined) {
			return change.logged || change.isLost ? undefined : this.#store.changeAt(change);
		}
		const found = [...this.#store.changesInPage(change.freePage)];
		return found.find(([{ main, sub }]) => main === change.main && sub === change.sub)?.[1];
	}
}

/** Reads all keys of a database and its WAL. Damaged parts are skipped and reported by the database. */
export function* keptHistory(
	store: KeyStore,
	wal: readonly WalFile[] = [],
	decrypt?: Decrypt,
): Generator<unknown, KeptHistory> {
	// Read first: what etcd writes meanwhile is in the WAL too.
	const consistentIndex = store.consistentIndex();
	const index = yield* indexKeys(store, { maxChanges });
	const { writes, endsEarly } = yield* loggedWrites(wal, consistentIndex);
	const failed: LoggedChange[] = [];
	// A revision of the database that is later than all that the WAL names can be of a write after its end.
	const lastRevision = endsEarly ? findLastExpected(writes) : Infinity;
	const newestOf = (key: string): number | undefined => {
		const newest = index.keys.get(key)?.changes[0];
		return newest !== undefined && newest <= lastRevision ? newest : undefined;
	};
	const dated = datedChanges(writes, newestOf, consistentIndex, write => failed.push(write));
	const merged = new Map<string, readonly KeptChange[]>();
	// Between the end of the WAL and the compaction, changes would be missing.
	const isConnected = (dated.at(-1)?.revision ?? 0) >= store.compactRevision();
	for (const [key, logged] of Map.groupBy(isConnected ? dated : [], ({ change }) => change.key)) {
		const stored = index.keys.get(key);
		merged.set(key, mergedChanges(stored ? [...changesIn(stored)] : [], logged));
		yield;
	}
	const freed = new Map<string, readonly KeptChange[]>();
	for (const [key, found] of yield* freedChanges(store, index)) {
		const known = merged.get(key);
		if (known) {
			merged.set(
				key,
				known.map(change => (change.isLost && found.get(change.main)) || change),
			);
			known.forEach(({ main }) => found.delete(main));
		}
		freed.set(key, [...found.values()]);
	}
	return new KeptHistory(store, index, { merged, freed, failed }, decrypt);
}

function findLastExpected(writes: readonly LoggedWrite[]): number {
	return writes.reduce((last, write) => Math.max(last, 'revoked' in write ? 0 : (write.expected ?? 0)), 0);
}

/** Compacted changes that are still in the file, by key and revision. */
function* freedChanges(store: KeyStore, index: KeyIndex): Generator<undefined, Map<string, Map<number, KeptChange>>> {
	const found = new Map<string, Map<number, KeptChange>>();
	const compacted = store.compactRevision();
	let count = 0;
	for (const id of compacted > 0 ? store.listRecoverablePages() : []) {
		if (count >= maxFreedChanges) {
			break;
		}
		for (const [revision, pair] of store.changesInPage(id)) {
			const key = mapKeyOf(pair.key);
			// The last two numbers are the oldest change that the compaction has left.
			const oldestKept = index.keys.get(key)?.changes.at(-2) ?? Infinity;
			if (revision.main <= compacted && revision.main < oldestKept) {
				const ofKey = found.get(key) ?? new Map<number, KeptChange>();
				found.set(key, ofKey.set(revision.main, { ...revision, freePage: id }));
				count++;
			}
		}
		yield;
	}
	return found;
}

/** The changes of one key, newest first. Prefers the database to the WAL. */
function mergedChanges(stored: readonly KeptChange[], logged: readonly DatedChange[]): KeptChange[] {
	const changes = new Map(stored.map(change => [change.main, change]));
	let createRevision: number | undefined;
	for (const { change, revision: main } of logged) {
		const { isDelete: isTombstone, position: sub, expected } = change;
		if (expected && !changes.has(expected)) {
			changes.set(expected, { main: expected, sub: 0, isTombstone: false, isLost: true });
		}
		createRevision = isTombstone ? undefined : (createRevision ?? (expected || main));
		if (!changes.has(main)) {
			const created = createRevision !== undefined && { createRevision };
			changes.set(main, { main, sub, isTombstone, logged: change, ...created });
		}
	}
	return [...changes.values()].sort((a, b) => b.main - a.main);
}
