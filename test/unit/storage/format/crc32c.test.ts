import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { fastCrc32c } from '../../../../src/storage/node/digests.ts';
import { crc32c } from '../../../../src/storage/format/crc32c.ts';

describe('CRC32C', () => {
	it("matches the standard's test value", () => {
		assert.equal(crc32c(Buffer.from('123456789')), 0xe3069283);
		assert.equal(crc32c(Buffer.alloc(32)), 0x8a9136aa);
	});

	it('can be continued from an earlier checksum', async () => {
		await fc.assert(
			fc.property(fc.uint8Array({ maxLength: 100 }), fc.uint8Array({ maxLength: 100 }), (a, b) => {
				assert.equal(crc32c(b, crc32c(a)), crc32c(Buffer.concat([a, b])));
			}),
		);
	});

	it('is the same in WebAssembly', async () => {
		const pieces = await fc.sample(fc.uint8Array({ maxLength: 40_000, size: 'max' }), 20);
		const fast = await fastCrc32c();
		pieces.forEach(piece => fast.update(piece));
		assert.equal(fast.value(), crc32c(Buffer.concat(pieces)));
	});
});
