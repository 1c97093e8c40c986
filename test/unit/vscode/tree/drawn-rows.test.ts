import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { DrawnRows } from '../../../../src/vscode/tree/drawn-rows.ts';
import { LastResult } from '../../../../src/vscode/tree/last-result.ts';

class Node {
	constructor(id, description = '', below = [], more = {}) {
		Object.assign(this, { id, description, below, ...more });
	}

	item() {
		return { id: this.id, label: this.id, description: this.description };
	}

	children() {
		this.onAsk?.();
		return this.below;
	}
}

/** Draws all rows as a view does. `show` gives the IDs of those that are redrawn for other rows. */
async function draw(rows) {
	let redrawn = [];
	const root = new Node('root', '', rows);
	const drawn = new DrawnRows(node => redrawn.push(node.id));
	const open = async node => {
		drawn.drawItem(node);
		for (const child of await drawn.drawChildren(node)) await open(child);
	};
	await open(root);
	const show = async next => {
		redrawn = [];
		root.below = next;
		await drawn.update(root);
		return redrawn;
	};
	return { drawn, show };
}

describe('An update of a tree', () => {
	const rowsOf = (state, ids = ['a', 'b']) => [
		new Node(
			'nodes',
			'',
			ids.map(id => new Node(id, id === 'b' ? state : 'ready')),
		),
		new Node('events'),
	];

	it('redraws nothing if no row looks different', async () => {
		const { show } = await draw(rowsOf('ready'));
		assert.deepEqual(await show(rowsOf('ready')), []);
	});

	it('redraws for a count, but not for seconds that pass', async () => {
		const { show } = await draw(rowsOf('2/3 for 59.5 s'));
		assert.deepEqual([await show(rowsOf('2/3 for 1.02 min')), await show(rowsOf('1/3 for 1.02 min'))], [[], ['b']]);
	});

	it('knows whether the view keeps replaced nodes, until all rows are drawn again', async () => {
		const rows = rowsOf('ready');
		const { drawn } = await draw(rows);
		assert.equal(drawn.keepsReplacedFor(0), false);
		drawn.redraw(rows[0]);
		assert.deepEqual([drawn.keepsReplacedFor(0), drawn.keepsReplacedFor(3_600_000)], [true, false]);
		await drawn.drawChildren({ children: () => rows });
		assert.equal(drawn.keepsReplacedFor(0), false);
	});

	it('redraws only the changed row, through the node that the view has', async () => {
		const first = rowsOf('ready');
		const [, shown] = first[0].below;
		const { show } = await draw(first);
		assert.deepEqual(await show(rowsOf('cordoned')), ['b']);
		assert.equal(shown.item().description, 'cordoned');
	});

	it('redraws the parent if a row is added, removed or moved', async () => {
		for (const ids of [['a', 'b', 'c'], ['a'], ['b', 'a']]) {
			const { show } = await draw(rowsOf('ready'));
			assert.deepEqual(await show(rowsOf('ready', ids)), ['nodes']);
		}
	});

	it('redraws a row once, although more updates come before the view asks for it', async () => {
		for (const next of [rowsOf('cordoned'), rowsOf('ready', ['a', 'b', 'c'])]) {
			const { show } = await draw(rowsOf('ready'));
			assert.equal((await show(next)).length, 1);
			assert.deepEqual(await show(next), []);
		}
	});

	it('follows the new rows after the view has asked for them', async () => {
		const first = rowsOf('ready');
		const { drawn, show } = await draw(first);
		await show(rowsOf('ready', ['b']));
		(await drawn.drawChildren(first[0])).forEach(child => drawn.drawItem(child));
		assert.deepEqual(await show(rowsOf('cordoned', ['b'])), ['b']);
	});

	it('compares the rows below a closed one only when it is open again', async () => {
		const first = rowsOf('ready');
		const { drawn, show } = await draw(first);
		drawn.setClosed(first[0], true);
		assert.deepEqual(await show(rowsOf('cordoned')), []);
		drawn.setClosed(first[0], false);
		assert.deepEqual(await show(rowsOf('cordoned')), ['b']);
	});

	it('sends no request again', async () => {
		let requests = 0;
		const rows = () => [new Node('namespaces', '', [], { isRequested: true, onAsk: () => requests++ })];
		await (await draw(rows())).show(rows());
		assert.equal(requests, 1);
	});
});

describe('The last result of slow work', () => {
	it('is shown while the next one is computed, which happens once for the same inputs', async () => {
		const [computed, ends] = [[], []];
		const last = new LastResult(error => ends.push(error));
		const get = input => last.get([input], async () => (computed.push(input), input.toUpperCase()));
		assert.deepEqual([get('a'), get('b')], [undefined, undefined]);
		await setImmediate();
		assert.equal(get('b'), 'A');
		await setImmediate();
		assert.deepEqual([get('b'), computed, ends.length], ['B', ['a', 'b'], 2]);
		assert.equal(get(7), 'B');
		await setImmediate();
		assert.ok(get(7) === 'B' && ends.at(-1) instanceof TypeError);
	});
});
