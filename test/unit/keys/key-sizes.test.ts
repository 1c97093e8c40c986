import assert from 'node:assert/strict';
import { readSizes } from '../../../src/keys/key-sizes.ts';

describe('The sizes of values', () => {
	it('are read once for each revision, and not for all of a page of large values', async () => {
		let reads = 0;
		const keys = { value: async () => ({ revision: 5, value: { length: ++reads && 1024 * 1024 } }) };
		const revisions = new Map(Array.from({ length: 100 }, (_, at) => [`/a/${at}`, 5]));
		assert.equal((await readSizes(keys, { revisions })).get('/a/4'), 1024 * 1024);
		assert.equal((await readSizes(keys, { revisions })).size, 5);
		assert.equal(reads, 5);
		await readSizes(keys, { revisions: revisions.set('/a/0', 6) });
		assert.equal(reads, 6);
	});
});
