import assert from 'node:assert/strict';
import { BlockCache } from '../../../../src/storage/format/bbolt/block-cache.ts';
import { readerOf, type Reader } from '../../../../src/storage/format/reader.ts';

/** The larger of the two block sizes. */
const blockBytes = 256 * 1024;
const file = Uint8Array.from({ length: 20 * blockBytes + 1000 }, (_, at) => (at * 31 + (at >> 8)) & 0xff);

/** A reader that counts reads and uses `into` if it is given. */
function counted() {
	const inner = readerOf(file);
	let bytes = 0;
	const reader: Reader = {
		size: file.length,
		read(offset, length, into) {
			const read = inner.read(offset, length);
			bytes += read.length;
			if (into === undefined) {
				return read.slice();
			}
			into.set(read);
			return into.subarray(0, read.length);
		},
	};
	return { reader, bytes: () => bytes };
}

for (const reuse of [false, true]) {
	describe(`a file read in blocks${reuse ? ', with reused buffers' : ''}`, () => {
		it('is read once, also across block boundaries', () => {
			const { reader, bytes } = counted();
			const cache = new BlockCache(reader, reuse);
			const length = 36 * 1024;
			for (let at = 0; at + length <= file.length; at += length) {
				// Reads the header first, like for a page.
				assert.deepEqual(cache.read(at, 16), file.subarray(at, at + 16));
				assert.deepEqual(cache.read(at, length), file.subarray(at, at + length));
			}
			assert.ok(bytes() <= file.length, `${bytes()} of ${file.length} bytes`);
		});

		it('ends at the end of the file', () => {
			const cache = new BlockCache(counted().reader, reuse);
			const at = 20 * blockBytes - 500;
			assert.deepEqual(cache.read(at, 10_000), file.subarray(at));
			assert.deepEqual(cache.read(file.length - 10, 100), file.subarray(file.length - 10));
			assert.equal(cache.read(file.length + blockBytes, 100).length, 0);
		});

		it('supports reads that are longer than a block', () => {
			const cache = new BlockCache(counted().reader, reuse);
			assert.deepEqual(cache.read(100, 3 * blockBytes), file.subarray(100, 100 + 3 * blockBytes));
		});
	});
}
