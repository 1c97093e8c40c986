/** Bytes that can be looked at before they are read. Leaving a loop over them does not close them. */
export class ByteSource implements AsyncIterable<Uint8Array> {
	readonly #chunks: AsyncIterator<Uint8Array>;
	readonly #ahead: Uint8Array[] = [];
	/** Thrown by every later read: the reader that got it first may have been given up. */
	#failure: { readonly error: unknown } | undefined;

	constructor(source: AsyncIterable<Uint8Array>) {
		this.#chunks = source[Symbol.asyncIterator]();
	}

	/** The next bytes, which stay unread. Fewer at the end, and before a failure, which the next read throws. */
	async peek(length: number): Promise<Buffer> {
		let total = this.#ahead.reduce((sum, chunk) => sum + chunk.length, 0);
		while (total < length) {
			const chunk = await this.#pull();
			if (!chunk) {
				break;
			}
			this.#ahead.push(chunk);
			total += chunk.length;
		}
		return Buffer.concat(this.#ahead, Math.min(total, length));
	}

	/** At most `length` bytes; undefined at the end. */
	async read(length = Infinity): Promise<Uint8Array | undefined> {
		const chunk = this.#ahead.shift() ?? (await this.#pull());
		if (!chunk) {
			this.throwIfFailed();
		}
		if (chunk && chunk.length > length) {
			this.#ahead.unshift(chunk.subarray(length));
			return chunk.subarray(0, length);
		}
		return chunk;
	}

	async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
		for (let chunk = await this.read(); chunk; chunk = await this.read()) {
			yield chunk;
		}
	}

	throwIfFailed(): void {
		if (this.#failure) {
			throw this.#failure.error;
		}
	}

	/** Reads to the end, where checksums are compared. */
	async drain(): Promise<void> {
		while (await this.read());
	}

	/** Does not wait: a read that hangs must not delay an error. */
	[Symbol.dispose](): void {
		void Promise.allSettled([this.#chunks.return?.()]);
	}

	async #pull(): Promise<Uint8Array | undefined> {
		try {
			const next = await this.#chunks.next();
			return next.done ? undefined : next.value;
		} catch (error) {
			this.#failure ??= { error };
			return undefined;
		}
	}
}
