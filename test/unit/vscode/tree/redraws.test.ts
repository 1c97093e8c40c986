import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { Redraws } from '../../../../src/vscode/tree/redraws.ts';

describe('A redraw of a tree', () => {
	function start() {
		const window = new EventEmitter();
		const redraws = new Redraws<string>(rows => window.emit('redraw', rows));
		return { redraws, next: async (): Promise<unknown> => (await once(window, 'redraw'))[0] };
	}

	it('waits for an answer, and does not leave together with it', async () => {
		const { redraws, next } = start();
		const rows = Promise.withResolvers<string>();
		const events: string[] = [];
		const answered = redraws.track(rows.promise).then(text => events.push(text));
		const redrawn = next().then(() => events.push('redraw'));
		redraws.add('etcd');
		rows.resolve('rows');
		await answered;
		await setImmediate();
		assert.deepEqual(events, ['rows']);
		await redrawn;
		assert.deepEqual(events, ['rows', 'redraw']);
	});

	it('is not held back by an answer that never comes', async () => {
		const { redraws, next } = start();
		const hanging = redraws.track(Promise.withResolvers<string>().promise);
		redraws.add('etcd');
		assert.deepEqual(await Promise.race([hanging, next()]), ['etcd']);
	});

	it('has all rows that changed together in one event', async () => {
		const { redraws, next } = start();
		['etcd', 'nodes', 'etcd'].forEach(row => redraws.add(row));
		assert.deepEqual(await next(), ['etcd', 'nodes']);
	});

	it('does not follow another in the 200 ms in which VS Code would hold it back', async () => {
		const { redraws, next } = start();
		const before = performance.now();
		redraws.add('etcd');
		await next();
		redraws.add('nodes');
		assert.deepEqual(await next(), ['nodes']);
		assert.ok(performance.now() - before > 200);
	});
});
