import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { checkStructure } from '../../../../src/storage/format/bbolt/bbolt-check.ts';
import { openDatabase, type Database } from '../../../../src/storage/format/database.ts';
import { etcdStore } from '../../../../src/storage/format/etcd-store.ts';
import { changesIn, indexKeys, isLiveKey, type KeyIndex } from '../../../../src/storage/format/key-index.ts';
import { keyTreePage } from '../../../../src/storage/format/key-tree.ts';
import { liveKeys, mapKeyOf } from '../../../../src/storage/format/live-keys.ts';
import { readerOf } from '../../../../src/storage/format/reader.ts';
import { changesOf } from '../../../../src/storage/format/stored-keys.ts';
import { diskFixture } from '../../../support/disk-fixture.ts';

function fixture(): Database {
	const database = openDatabase(readerOf(diskFixture('db')));
	assert.ok(database);
	return database;
}

function finished<T>(work: Generator<unknown, T>): T {
	for (let step = work.next(); ; step = work.next()) {
		if (step.done) return step.value;
	}
}

describe('an index of keys', () => {
	it('contains every change of every key, and which keys exist', () => {
		const database = fixture();
		const index = finished(indexKeys(etcdStore(database)));
		assert.equal(index.isWhole, true);
		const expected = new Map<string, unknown[]>();
		for (const { key, revision } of changesOf(database, { reverse: true })) {
			expected.set(mapKeyOf(key), [...(expected.get(mapKeyOf(key)) ?? []), revision]);
		}
		assert.deepEqual(new Map(Array.from(index.keys, ([name, key]) => [name, Array.from(changesIn(key))])), expected);
		const live = [...index.keys].filter(([, key]) => isLiveKey(key)).map(([name]) => name);
		assert.deepEqual(live.sort(), [...finished(liveKeys(etcdStore(database))).keys()].sort());
		assert.equal(index.usedPages, finished(checkStructure(database.pages)).reachable);
	});

	it('has the newest changes before it is complete', () => {
		const index = finished(indexKeys(etcdStore(fixture()), { maxChanges: 3 }));
		assert.deepEqual([index.isWhole, index.changes, index.oldest, index.usedPages], [false, 3, 72, undefined]);
		assert.equal(isLiveKey(index.keys.get('/registry/pods/default/p3') ?? assert.fail()), false);
		assert.ok(isLiveKey(index.keys.get('leased') ?? assert.fail()));
	});

	it('can be continued with older changes', () => {
		const seen: unknown[] = [];
		let [asOf, isWhole]: [number | undefined, boolean] = [undefined, false];
		while (!isWhole) {
			const index: KeyIndex = finished(
				indexKeys(etcdStore(fixture()), { maxChanges: 10, ...(asOf !== undefined && { asOf }) }),
			);
			seen.push(...Array.from(index.keys.values(), key => Array.from(changesIn(key))).flat());
			[asOf, isWhole] = [(index.oldest ?? 0) - 1, index.isWhole];
		}
		assert.equal(seen.length, [...changesOf(fixture())].length);
	});

	it('contains the keys at a revision', () => {
		const { keys } = finished(indexKeys(etcdStore(fixture()), { asOf: 71 }));
		const live = [...keys].filter(([, key]) => isLiveKey(key)).map(([name]) => name);
		assert.deepEqual(live.sort(), [...finished(liveKeys(etcdStore(fixture()), 71)).keys()].sort());
	});
});

describe('stored changes', () => {
	it('can be read backward from any position', () => {
		const all = Array.from(changesOf(fixture(), { reverse: true }), ({ revision }) => revision);
		for (const [at, before] of all.entries()) {
			const rest = Array.from(changesOf(fixture(), { reverse: true, before }), ({ revision }) => revision);
			assert.deepEqual(rest, all.slice(at + 1));
		}
	});
});

describe('the tree of keys', () => {
	const names = ['/a/b', '/a/b/c', '/a/b/d', '/a/e', 'x', 'x/y', 'z/'].sort();

	it('has a level for each part between slashes', () => {
		assert.deepEqual(keyTreePage(names, '', undefined, 10), {
			rows: [
				{ kind: 'folder', name: '/a/', keys: 4 },
				{ kind: 'key', name: 'x' },
				{ kind: 'folder', name: 'x/', keys: 1 },
				{ kind: 'folder', name: 'z/', keys: 1 },
			],
			next: undefined,
		});
		assert.deepEqual(keyTreePage(names, '/a/', undefined, 10).rows, [
			{ kind: 'key', name: '/a/b' },
			{ kind: 'folder', name: '/a/b/', keys: 2 },
			{ kind: 'key', name: '/a/e' },
		]);
		assert.deepEqual(keyTreePage(names, '/a/b/d', undefined, 10).rows, [{ kind: 'key', name: '/a/b/d' }]);
	});

	it('contains each key once for any keys and page size', async () => {
		const name = fc.array(fc.constantFrom('/', 'a', 'b', '\u00ff'), { maxLength: 6 }).map(parts => parts.join(''));
		await fc.assert(
			fc.property(fc.uniqueArray(name.filter(Boolean)), fc.integer({ min: 1, max: 5 }), (all, limit) => {
				const sorted = [...all].sort();
				const collect = (prefix: string): string[] => {
					const found: string[] = [];
					for (let from: number | undefined, more = true; more;) {
						const page = keyTreePage(sorted, prefix, from, limit);
						found.push(...page.rows.flatMap(row => (row.kind === 'key' ? [row.name] : collect(row.name))));
						from = page.next;
						more = from !== undefined;
					}
					return found;
				};
				assert.deepEqual(collect('').sort(), sorted);
			}),
		);
	});
});
