import assert from 'node:assert/strict';
import { keptOpen } from '../../../../../src/operations/run/kubernetes/kept-open.ts';

describe('what the steps of a plan share', () => {
	it('is opened once, and again after a failure', async () => {
		const events: string[] = [];
		const open = () => {
			events.push('open');
			return Promise.resolve({ close: () => void events.push('close') });
		};
		const use = keptOpen();
		await use(open, () => events.push('first'));
		await use(open, () => events.push('second'));
		await assert.rejects(
			use(open, () => assert.fail('rejected')),
			/rejected/,
		);
		await use(open, () => events.push('third'));
		assert.deepEqual(events, ['open', 'first', 'second', 'close', 'open', 'third']);
	});
});
