import type { Reader } from '../reader.ts';

const blockBytes = 64 * 1024;
/** Block size for reading a whole file: with 64 KiB, system calls took a quarter of the time of a hash. */
const largeBlockBytes = 256 * 1024;
const cachedBytes = 4 * 1024 * 1024;

/**
 * Reads a file in blocks and caches the last 4 MiB. Does not detect changes of the file: create a new instance to read it
 * again. With `reuse`, a result is valid only until the next read, which makes reading a large file twice as fast.
 */
export class BlockCache implements Reader {
	readonly size: number;
	readonly #reader: Reader;
	readonly #reuse: boolean;
	readonly #blockBytes: number;
	/** In order of use, the most recent one last. */
	readonly #blocks = new Map<number, Uint8Array>();
	#lastIndex = -1;
	#last: Uint8Array = new Uint8Array();
	/** Buffer for reads that span blocks. */
	#long: Uint8Array = new Uint8Array();

	constructor(reader: Reader, reuse = false) {
		this.#reader = reader;
		this.#reuse = reuse;
		this.#blockBytes = reuse ? largeBlockBytes : blockBytes;
		this.size = reader.size;
	}

	read(offset: number, length: number): Uint8Array {
		const index = Math.floor(offset / this.#blockBytes);
		const from = offset - index * this.#blockBytes;
		return from + length <= this.#blockBytes
			? this.#block(index).subarray(from, from + length)
			: this.#readLong(offset, length);
	}

	/** Assembles a read that spans blocks from cached blocks, because adjacent reads need the same blocks. */
	#readLong(offset: number, length: number): Uint8Array {
		if (length > this.#blockBytes) {
			return this.#reader.read(offset, length, this.#reuse ? this.#longOf(length) : undefined);
		}
		const whole = this.#reuse ? this.#longOf(length) : new Uint8Array(length);
		const index = Math.floor(offset / this.#blockBytes);
		const head = this.#block(index).subarray(offset - index * this.#blockBytes);
		whole.set(head);
		const tail = this.#block(index + 1).subarray(0, length - head.length);
		whole.set(tail, head.length);
		return whole.subarray(0, head.length + tail.length);
	}

	#longOf(length: number): Uint8Array {
		if (this.#long.length < length) {
			this.#long = new Uint8Array(length);
		}
		return this.#long;
	}

	#block(index: number): Uint8Array {
		if (index === this.#lastIndex) {
			return this.#last;
		}
		const block = this.#blocks.get(index) ?? this.#readBlock(index);
		this.#blocks.delete(index);
		this.#blocks.set(index, block);
		this.#lastIndex = index;
		this.#last = block;
		return block;
	}

	#readBlock(index: number): Uint8Array {
		const [oldest] = this.#blocks.size < cachedBytes / this.#blockBytes ? [] : this.#blocks.keys();
		const freed = oldest === undefined ? undefined : this.#blocks.get(oldest);
		if (oldest !== undefined) {
			this.#blocks.delete(oldest);
		}
		// The last block of the file can be too short to be reused.
		const into = this.#reuse && freed?.length === this.#blockBytes ? freed : undefined;
		return this.#reader.read(index * this.#blockBytes, this.#blockBytes, into);
	}
}
