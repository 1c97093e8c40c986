import assert from 'node:assert/strict';
import { setTimeout as after } from 'node:timers/promises';
import { gather } from '../../../../src/etcd/client/ask.ts';
import { answering, silent } from '../../../support/facts.ts';

describe('gather', () => {
	const { signal } = new AbortController();

	it('waits for the first answer, also after a closed port, but not for a member that hangs', async () => {
		const pending = [Promise.resolve(silent(0)), after(30, answering(1, 'list')), new Promise<never>(() => undefined)];
		assert.deepEqual(await gather(pending, 0, signal), [silent(0), answering(1, 'list')]);
	});

	it('ends if no member answers', async () => {
		assert.deepEqual(await gather([Promise.resolve(silent(0)), after(5, silent(1))], 0, signal), [
			silent(0),
			silent(1),
		]);
	});
});
