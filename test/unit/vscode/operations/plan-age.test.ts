import assert from 'node:assert/strict';
import { assertFresh } from '../../../../src/vscode/operations/plan-age.ts';

describe('A plan that waits on the page', () => {
	it('is refused after 30 minutes', () => {
		assertFresh({ createdAt: 0 }, 30 * 60_000);
		assert.throws(() => assertFresh({ createdAt: 0 }, 30 * 60_000 + 1), /older than 30 min\. No changes were made/);
	});
});
