import { createHash } from 'node:crypto';
import { createCRC32 } from 'hash-wasm';
import type { Digest } from '../format/reader.ts';

const castagnoli = 0x82f63b78;

/** CRC32C in WebAssembly, several times as fast as in JavaScript, for databases of several GiB. */
export async function fastCrc32c(): Promise<Digest<number>> {
	const hasher = await createCRC32(castagnoli);
	hasher.init();
	return {
		update: bytes => hasher.update(bytes),
		value: () => Number.parseInt(hasher.digest('hex'), 16),
	};
}

/** The same for many short inputs. */
export async function fastChecksum(): Promise<(...parts: readonly Uint8Array[]) => number> {
	const hasher = await createCRC32(castagnoli);
	return (...parts) => {
		hasher.init();
		parts.forEach(part => hasher.update(part));
		return Number.parseInt(hasher.digest('hex'), 16);
	};
}

export function sha256(): Digest<Uint8Array> {
	const hash = createHash('sha256');
	return { update: bytes => hash.update(bytes), value: () => hash.digest() };
}
