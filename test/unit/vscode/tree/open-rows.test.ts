import assert from 'node:assert/strict';
import { OpenRows } from '../../../../src/vscode/tree/open-rows.ts';

describe('The expanded rows of a view', () => {
	const rowsOf = (restored?: unknown) => {
		const watched = new Set<string>();
		const connected: string[] = [];
		const watch = (key: string) => {
			assert.ok(!watched.has(key), `${key} is watched twice`);
			watched.add(key);
			return { dispose: () => void watched.delete(key) };
		};
		const follow = (key: string) => {
			connected.push(key);
			return watch(key);
		};
		const rows = new OpenRows({ watch, follow }, restored);
		rows.setVisible(true);
		rows.setListed(['a', 'b']);
		return { rows, connected, watched: () => [...watched] };
	};

	it('connect when the user expands one, and are not watched when collapsed', () => {
		const { rows, connected, watched } = rowsOf();
		assert.deepEqual(watched(), []);
		rows.expand('a');
		assert.deepEqual([connected, watched()], [['a'], ['a']]);
		rows.collapse('a');
		assert.deepEqual(watched(), []);
	});

	it('are not watched while the view is hidden or a filter removes them', () => {
		const { rows, watched } = rowsOf();
		rows.expand('a');
		rows.setVisible(false);
		assert.deepEqual(watched(), []);
		rows.setVisible(true);
		assert.deepEqual(watched(), ['a']);
		rows.setListed(['b']);
		assert.deepEqual([watched(), rows.keys], [[], []]);
	});

	it('do not connect when they are restored or show a result, also if the view reports them as expanded', () => {
		const { rows, connected } = rowsOf(['a']);
		rows.show('b');
		rows.expand('a');
		rows.expand('b');
		assert.deepEqual([connected, rows.keys], [[], ['a', 'b']]);
	});

	it('ignore stored data of another shape', () => {
		assert.deepEqual(rowsOf('a').rows.keys, []);
		assert.deepEqual(rowsOf([1, null, 'b']).rows.keys, ['b']);
	});
});
