import { readMetas, txidAt, type Meta } from './bbolt/bbolt-meta.ts';
import { DamageLog } from './damage.ts';
import type { Reader } from './reader.ts';

/**
 * Reads a database that etcd may be writing to. bbolt reuses the pages of a transaction only after two more commits,
 * and each commit changes one meta page. So data that was read before that meta page changed is valid.
 */
export class WatchedReader implements Reader {
	readonly #reader: Reader;
	readonly #meta: Meta;
	readonly #next: bigint | undefined;
	/** Whether the data that was read last may belong to another transaction. */
	hasChanged: boolean;

	constructor(reader: Reader, meta: Meta) {
		this.#reader = reader;
		this.#meta = meta;
		this.#next = this.#nextTxid();
		this.hasChanged = readMetas(reader, new DamageLog())[0]?.txid !== meta.txid;
	}

	get size(): number {
		return this.#reader.size;
	}

	read(offset: number, length: number, into?: Uint8Array): Uint8Array {
		const bytes = this.#reader.read(offset, length, into);
		this.hasChanged ||= this.#nextTxid() !== this.#next;
		return bytes;
	}

	#nextTxid(): bigint | undefined {
		return txidAt(this.#reader, this.#meta.page === 0 ? this.#meta.pageSize : 0);
	}
}
