import type { Row } from './rows.ts';

/** Quorum defaults. The kinds of a namespace cost one request each. */
const pausesMs = { afterChange: 2000, list: 10_000, kinds: 60_000 };
/** Rows that nobody has asked for in this time are closed or hidden, and are not shown again. */
const keptMs = 90_000;

interface Loaded {
	rows: Promise<readonly Row[]>;
	/** Infinite while a request runs. */
	readAt: number;
	askedAt: number;
	watched: readonly object[];
	timer?: ReturnType<typeof setTimeout>;
}

/** Keeps the requested children of open rows current. Only a view that asks for them causes a request. */
export class LoadedRows {
	readonly #loaded = new Map<string, Loaded>();
	readonly #onDue: (() => void) | undefined;

	/** `onDue` lets the view ask again. Without it, as for a file, rows are read once. */
	constructor(onDue?: () => void) {
		this.#onDue = onDue;
	}

	/** Waits only for the first request. A change in `watched` brings the next one forward. */
	get(
		id: string,
		{ scope, load }: Row & Required<Pick<Row, 'load'>>,
		watched: readonly object[] = [],
	): Promise<readonly Row[]> {
		const now = Date.now();
		const onDue = this.#onDue;
		this.#loaded.forEach(({ askedAt }, key) => onDue && now - askedAt > keptMs && this.#loaded.delete(key));
		const entry = this.#loaded.get(id) ?? { rows: load(), readAt: now, askedAt: now, watched };
		this.#loaded.set(id, entry);
		entry.askedAt = now;
		if (!onDue || entry.readAt === Infinity) {
			return entry.rows;
		}
		const isSame = watched.length === entry.watched.length && watched.every((each, at) => each === entry.watched[at]);
		const usualMs = scope && scope.kind === undefined ? pausesMs.kinds : pausesMs.list;
		const leftMs = entry.readAt + (isSame ? usualMs : pausesMs.afterChange) - now;
		clearTimeout(entry.timer);
		if (leftMs > 0) {
			entry.timer = setTimeout(onDue, leftMs).unref();
		} else {
			const rows = load();
			Object.assign(entry, { readAt: Infinity, watched });
			// An error replaces the rows, too: they are no longer known.
			void Promise.allSettled([entry.rows, rows]).then(both => {
				Object.assign(entry, { rows, readAt: Date.now() });
				const [before, after] = both.map(each => (each.status === 'fulfilled' ? each.value.length : 0));
				// The number on a row was read with its siblings. That of watched objects needs no request.
				const parent = before !== after && watched.length === 0 && this.#loaded.get(id.slice(0, id.lastIndexOf('/')));
				if (parent && parent.readAt !== Infinity) {
					parent.readAt = 0;
				}
				onDue();
			});
		}
		return entry.rows;
	}
}
