import assert from 'node:assert/strict';
import { formatRoughly } from '../../../src/base/rough-duration.ts';

describe('formatRoughly', () => {
	it('gives whole units, and at least a second', () => {
		const seconds = [-5, 0.2, 26.6, 59.7, 179, 7190, 7270, 30_000, 170_000, 300_000];
		assert.deepEqual(
			seconds.map(each => formatRoughly(each * 1000)),
			['1 s', '1 s', '27 s', '1 min', '3 min', '2 h', '2 h', '8 h', '47 h', '3 d'],
		);
	});
});
