import type { FileHandle } from 'node:fs/promises';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { WriterThread } from '../writer-thread.ts';

const trailerBytes = 32;
/** Database pages are multiples of this size, so a file with a hash has 32 additional bytes. */
const sectorBytes = 512;
/** Chunks of 32 KiB are combined, because each transfer to the thread has a cost; larger batches exceed the CPU cache. */
const batchBytes = 1024 * 1024;
/** Buffers short stalls of the disk before the server must wait. */
const maxBatches = 16;

/** Shared with the writer thread. Starts with the last bytes of the previous batch. */
type Batch = Buffer<SharedArrayBuffer>;

/**
 * Collects data in reusable buffers, which a thread writes and hashes. The file ends with the SHA-256 of everything before
 * it, so the last 32 bytes of each batch are hashed with the next one.
 */
export class SnapshotWriter {
	readonly #thread: WriterThread;
	readonly #working = new Set<Promise<void>>();
	readonly #free: Batch[] = [];
	#batch: Batch = newBatch();
	#filled = 0;
	#handedOn = 0;

	constructor(file: FileHandle) {
		this.#thread = new WriterThread(file);
	}

	get sizeBytes(): number {
		return this.#handedOn;
	}

	get isFull(): boolean {
		return this.#working.size >= maxBatches;
	}

	/** Copies the bytes. Returns a promise to wait for if the buffers are full. */
	add(bytes: Uint8Array): Promise<void> | undefined {
		for (let at = 0; at < bytes.length;) {
			const piece = bytes.subarray(at, at + batchBytes - this.#filled);
			this.#batch.set(piece, trailerBytes + this.#filled);
			this.#filled += piece.length;
			at += piece.length;
			if (this.#filled === batchBytes) {
				this.#handOn();
			}
		}
		return this.isFull ? Promise.race(this.#working) : undefined;
	}

	/** Completes the file. Throws if the hash is wrong. */
	async end(): Promise<void> {
		this.#handOn();
		await Promise.all(this.#working);
		if (this.#handedOn % sectorBytes !== trailerBytes) {
			const size = this.#handedOn;
			throw new ExpectedError(
				t('The snapshot is incomplete: received {0} {0|byte|bytes}, without the SHA-256 checksum at the end.', size),
			);
		}
		// The remainder of the last batch.
		if (!this.#batch.subarray(0, trailerBytes).equals(await this.#thread.sum())) {
			throw new ExpectedError(t('The snapshot is corrupt: its SHA-256 checksum does not match the received data.'));
		}
	}

	async close(): Promise<void> {
		await this.#thread.close();
	}

	#handOn(): void {
		const batch = this.#batch;
		const end = trailerBytes + this.#filled;
		const bytes = batch.subarray(trailerBytes, end);
		// The first batch has no predecessor.
		const start = this.#handedOn === 0 ? trailerBytes : 0;
		const summed = batch.subarray(start, Math.max(start, end - trailerBytes));
		this.#track(this.#thread.write(bytes, summed).then(() => void this.#free.push(batch)));
		this.#handedOn += this.#filled;
		this.#filled = 0;
		this.#batch = this.#free.pop() ?? newBatch();
		batch.copy(this.#batch, 0, end - trailerBytes, end);
	}

	/** A failed write stays in the set, so that the next wait reports it. */
	#track(work: Promise<void>): void {
		this.#working.add(work);
		// Prevents an unhandled rejection.
		work.then(() => this.#working.delete(work)).catch(() => undefined);
	}
}

function newBatch(): Batch {
	return Buffer.from(new SharedArrayBuffer(trailerBytes + batchBytes));
}
