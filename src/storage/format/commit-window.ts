import type { RaftEntry } from './wal/raft-entry.ts';

/** The fields of an entry that are kept. */
export interface WindowEntry {
	readonly index: number;
	readonly term: number;
	readonly kind: string | undefined;
	/** The first keys that it reads or changes. */
	readonly keys: readonly Uint8Array[];
}

/** Limit for damaged logs; real clusters have far fewer uncommitted entries. */
const maxEntries = 10_000;
const maxKeys = 16;
const maxKeyBytes = 1024;

/** Entries that were uncommitted when they were written, without those that a new leader replaced. */
export class CommitWindow {
	readonly #entries = new Map<number, WindowEntry>();
	#commit = 0;

	add(entry: RaftEntry): void {
		for (let index = entry.index; this.#entries.delete(index); index++) {
			continue;
		}
		if (entry.index > this.#commit && this.#entries.size < maxEntries) {
			this.#entries.set(entry.index, copyOf(entry));
		}
	}

	commit(index: number): void {
		this.#commit = Math.max(this.#commit, index);
		for (const known of this.#entries.keys()) {
			if (known > index) {
				break;
			}
			this.#entries.delete(known);
		}
	}

	/** In log order. */
	behind(index: number): WindowEntry[] {
		return [...this.#entries.values()].filter(entry => entry.index > index).sort((a, b) => a.index - b.index);
	}
}

/** Copied, because a view would keep the whole block in memory. */
function copyOf({ index, term, request }: RaftEntry): WindowEntry {
	const keys = (request?.keys ?? []).slice(0, maxKeys).map(key => Uint8Array.from(key.subarray(0, maxKeyBytes)));
	return { index, term, kind: request?.kind, keys };
}
