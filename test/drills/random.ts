import { createHash } from 'node:crypto';

/** A number from 0 up to 1 that depends only on the text. */
export function hashOf(text: string): number {
	return createHash('sha256').update(text).digest().readUInt32BE() / 2 ** 32;
}

/** The same seed gives the same choices. */
export class Random {
	readonly #seed: string;
	#draws = 0;

	constructor(seed: string) {
		this.#seed = seed;
	}

	next(): number {
		return hashOf(`${this.#seed}/${this.#draws++}`);
	}

	pick<T>(items: readonly T[]): T {
		const item = items[Math.floor(this.next() * items.length)];
		if (item === undefined) throw new Error('There is nothing to choose from.');
		return item;
	}

	shuffle<T>(items: readonly T[]): T[] {
		const drawn = items.map(item => ({ item, rank: this.next() }));
		return drawn.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
	}
}
