/** The result of slow work, which a row must not wait for. It is computed again when its inputs change, one run at a time. */
export class LastResult<T> {
	readonly #onDone: (error?: unknown) => void;
	#inputs: readonly unknown[] | undefined;
	#isRunning = false;
	#result: T | undefined;

	/** After `onDone`, `get` has the new result, and starts again if the inputs have changed in the meantime. */
	constructor(onDone: (error?: unknown) => void) {
		this.#onDone = onDone;
	}

	/** Undefined until the first result. After a failure, the result before it. */
	get(inputs: readonly unknown[], compute: () => Promise<T>): T | undefined {
		if (!this.#isRunning && !this.#inputs?.every((input, at) => input === inputs[at])) {
			this.#inputs = inputs;
			this.#isRunning = true;
			void this.#run(compute);
		}
		return this.#result;
	}

	async #run(compute: () => Promise<T>): Promise<void> {
		let failure: unknown;
		try {
			this.#result = await compute();
		} catch (error) {
			failure = error;
		}
		this.#isRunning = false;
		this.#onDone(failure);
	}
}
