/** A damaged location in a file. */
export interface Damage {
	readonly offset: number;
	/** Page of a bbolt file. */
	readonly page?: number;
	readonly message: string;
	/**
	 * Set for the last record of a WAL: `torn` has sectors that were never written, as after a crash; `cut` is longer
	 * than the file, which a crash does not cause in a preallocated file. etcd truncates both silently.
	 */
	readonly end?: 'torn' | 'cut';
}

/** Limits the memory used for a file that is entirely damaged. */
const maxKept = 1000;

/** Collects damages, each once. */
export class DamageLog {
	readonly #kept: Damage[] = [];
	readonly #known = new Set<string>();
	/** Number of all damages; only the first `maxKept` are kept. */
	count = 0;

	add(damage: Damage): void {
		const name = `${damage.offset} ${damage.message}`;
		if (this.#known.has(name)) {
			return;
		}
		this.count++;
		if (this.#kept.length < maxKept) {
			this.#kept.push(damage);
			this.#known.add(name);
		}
	}

	get kept(): readonly Damage[] {
		return this.#kept;
	}
}
