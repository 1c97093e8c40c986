import assert from 'node:assert/strict';
import { shortenWindow } from '../../../../src/app/nodes/diagnose-nodes.ts';

describe('The default window of a diagnosis of hosts', () => {
	it('gives up to half of its time to hosts that are slow to read', () => {
		const after = (elapsedMs: number) => shortenWindow({ windowMs: 10_000, timeoutMs: 5000 }, elapsedMs);
		assert.deepEqual([0, 2500, 2600, 6400, 30_000].map(after), [10_000, 10_000, 9000, 6000, 5000]);
	});
});
