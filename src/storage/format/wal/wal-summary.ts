import { CommitWindow } from '../commit-window.ts';
import type { HardState, SnapshotMark, WalMetadata } from './raft-entry.ts';
import type { WalItem } from './wal-log.ts';

/** Entries that a new leader replaced; they were never committed. */
interface Replaced {
	readonly from: number;
	readonly to: number;
	/** Applies to entries written before this position. */
	readonly before: number;
}

export class WalSummary {
	metadata: WalMetadata | undefined;
	state: HardState | undefined;
	snapshot: SnapshotMark | undefined;
	firstIndex: number | undefined;
	lastIndex: number | undefined;
	lastTerm: number | undefined;
	/** Number of written entries, including replaced ones. */
	written = 0;
	/** The first entry after which the next one is missing. */
	gapAfter: number | undefined;
	lastChangeIndex: number | undefined;
	readonly window = new CommitWindow();
	/** Position of the last record with a correct checksum. */
	lastIntact: { readonly file: string; readonly offset: number } | undefined;
	readonly #replaced: Replaced[] = [];

	add(item: WalItem): void {
		if (item.isIntact) {
			this.lastIntact = { file: item.file, offset: item.offset };
		}
		switch (item.type) {
			case 'metadata':
				this.metadata = item.metadata;
				break;
			case 'state':
				this.state = item.state;
				this.window.commit(item.state.commit);
				break;
			case 'snapshot':
				this.snapshot = item.snapshot;
				break;
			case 'entry':
				this.#addEntry(item.entry.index, item.entry.term);
				this.window.add(item.entry);
				this.lastChangeIndex = item.entry.type.startsWith('conf-') ? item.entry.index : this.lastChangeIndex;
				break;
			default:
		}
	}

	#addEntry(index: number, term: number): void {
		if (this.lastIndex !== undefined && index <= this.lastIndex) {
			this.#replaced.push({ from: index, to: this.lastIndex, before: this.written });
		}
		// After a received snapshot, the log continues at the snapshot's index.
		const expected = Math.max((this.lastIndex ?? index - 1) + 1, (this.snapshot?.index ?? 0) + 1);
		if (this.lastIndex !== undefined && index > expected) {
			this.gapAfter ??= this.lastIndex;
		}
		this.firstIndex ??= index;
		this.lastIndex = index;
		this.lastTerm = term;
		this.written++;
	}

	/** Whether the entry at this position (from 0, in written order) was replaced later. */
	isReplaced(position: number, index: number): boolean {
		return this.#replaced.some(({ from, to, before }) => position < before && index >= from && index <= to);
	}
}
