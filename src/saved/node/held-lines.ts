import { ExpectedError } from '../../base/errors.ts';

type Batches = AsyncIterable<readonly string[]>;

/** A line costs memory however short it is. 256 MiB of YAML from kubectl have fewer. */
export const maxLines = 10_000_000;

/** The beginning of a text, in memory. Standard input can be read only once. */
export class HeldLines implements Disposable {
	readonly lines: string[] = [];
	readonly #rest: AsyncIterator<readonly string[]>;
	#characters = 0;
	#isWhole = false;
	#failure: ExpectedError | undefined;

	constructor(batches: Batches) {
		this.#rest = batches[Symbol.asyncIterator]();
	}

	/** Why the text ends early. */
	get failure(): ExpectedError | undefined {
		return this.#failure;
	}

	/** Reads on to this length, or to `maxLines`. Returns whether that is the whole text. */
	async holdUpTo(characters: number): Promise<boolean> {
		try {
			while (!this.#isWhole && !this.#failure && this.#characters <= characters && this.lines.length <= maxLines) {
				const next = await this.#rest.next();
				this.#isWhole = next.done === true;
				for (const line of next.done ? [] : next.value) {
					this.lines.push(line);
					this.#characters += line.length + 1;
				}
			}
		} catch (error) {
			if (!(error instanceof ExpectedError)) {
				throw error;
			}
			this.#failure = error;
		}
		return this.#isWhole;
	}

	/** What is held, and then the rest, which only the first caller gets. */
	async *all(): AsyncGenerator<readonly string[]> {
		yield this.lines;
		if (this.#failure) {
			throw this.#failure;
		}
		for (let next = await this.#rest.next(); !next.done; next = await this.#rest.next()) {
			yield next.value;
		}
	}

	/** Does not wait: a read that hangs must not delay an error. */
	[Symbol.dispose](): void {
		void Promise.allSettled([this.#rest.return?.()]);
	}
}
