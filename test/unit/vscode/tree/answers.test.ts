import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { Answers } from '../../../../src/vscode/tree/answers.ts';

describe('A redraw of a tree', () => {
	it('waits for an answer, and does not leave together with it', async () => {
		const answers = new Answers();
		const rows = Promise.withResolvers<string>();
		const events: string[] = [];
		const answered = answers.track(rows.promise).then(text => events.push(text));
		const redrawn = answers.untilDelivered().then(() => events.push('redraw'));
		rows.resolve('rows');
		await answered;
		await setImmediate();
		assert.deepEqual(events, ['rows']);
		await redrawn;
		assert.deepEqual(events, ['rows', 'redraw']);
	});

	it('is not held back by an answer that never comes', async () => {
		const answers = new Answers();
		const hanging = answers.track(Promise.withResolvers<string>().promise);
		assert.equal(await Promise.race([hanging, answers.untilDelivered().then(() => 'redraw')]), 'redraw');
	});
});
