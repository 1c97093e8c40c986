import assert from 'node:assert/strict';
import { MiB } from '../../../../src/base/bytes.ts';
import { fitsAfterDefragmentation } from '../../../../src/etcd/analysis/space.ts';

describe('a defragmentation without a compaction', () => {
	const fits = (inUse: number, quota: number) => fitsAfterDefragmentation(inUse * MiB, quota * MiB);

	it('is enough below about 80 % of a usual quota', () =>
		assert.deepEqual([fits(1600, 2048), fits(1640, 2048)], [true, false]));

	it('must leave room for large writes in a small quota', () =>
		assert.deepEqual([fits(11, 24), fits(18.2, 24)], [true, false]));
});
