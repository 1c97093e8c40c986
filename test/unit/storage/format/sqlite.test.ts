import assert from 'node:assert/strict';
import { readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { atOnce } from '../../../../src/base/at-once.ts';
import { ExpectedError } from '../../../../src/base/errors.ts';
import type { StoredChange } from '../../../../src/storage/format/key-store.ts';
import { readerOf } from '../../../../src/storage/format/reader.ts';
import { KineStore } from '../../../../src/storage/format/sqlite/kine-store.ts';
import { checkSqlite } from '../../../../src/storage/format/sqlite/sqlite-check.ts';
import { Target } from '../../../../src/storage/inspect/target.ts';
import { KineFile } from '../../../support/kine-file.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

function valueOf(seed: number, length: number): Uint8Array {
	return Buffer.alloc(length, `${seed}-value `);
}

/** Values of all sizes around the limits of a page, on 20 keys. */
function fill(file: KineFile, count: number, longest = 9000): void {
	for (let at = 0; at < count; at++) {
		const name = `/registry/pods/default/p${at % 20}`;
		file.put(name, valueOf(at, (at * 331) % longest));
		if (at % 7 === 0) file.delete(name);
	}
}

function textOf({ key, value, revision, createRevision }: StoredChange): string {
	return [revision.main, Buffer.from(key), +revision.isTombstone, createRevision, Buffer.from(value)].join(' ');
}

/** The same as SQLite itself reads it. */
function expectedOf({ sql }: KineFile): string[] {
	const query = `SELECT concat_ws(' ', id, name, deleted, iif(created, id, create_revision)) AS head,
		iif(deleted, '', CAST(value AS TEXT)) AS value FROM kine WHERE name LIKE '/registry/pods/%' ORDER BY id`;
	return Array.from(sql.prepare(query).all(), ({ head, value }) => `${String(head)} ${String(value ?? '')}`);
}

function storeOf(main: Uint8Array, wal?: Uint8Array): KineStore {
	const source = { path: 'state.db', main: readerOf(main), openWal: () => wal && readerOf(wal), modifiedAt: () => 0 };
	return atOnce(KineStore.open(source));
}

function read(path: string): KineStore {
	return storeOf(readFileSync(path), readFileSync(`${path}-wal`));
}

function problemsOf(store: KineStore): string[] {
	atOnce(store.whole(checkSqlite(store.file)));
	return store.damages.kept.map(({ message }) => message);
}

describe('the SQLite database of K3s', () => {
	let dir: string;
	let path: string;
	beforeEach(() => (path = join((dir = makeTempDir('sqlite')), 'state.db')));
	afterEach(() => removeTempDir(dir));

	for (const pageSize of [512, 4096, 65_536]) {
		it(`has the rows that SQLite reads, from the file and its WAL, with pages of ${pageSize} bytes`, () => {
			using file = new KineFile(path, pageSize);
			fill(file, 200);
			file.compact(100);
			file.checkpoint();
			fill(file, 20);
			file.put('/registry/pods/default/large', valueOf(1, 200_000), 2 ** 40);
			file.put('/registry/health', valueOf(1, 10));
			const newest = file.delete('gap-7');
			const store = read(path);
			const changes = [...store.changes()];
			assert.deepEqual(changes.map(textOf), expectedOf(file));
			assert.deepEqual(Array.from(store.changes({ reverse: true }), textOf), expectedOf(file).reverse());
			assert.deepEqual(
				changes.map(({ revision }) => store.changeAt(revision)),
				changes,
			);
			assert.equal(store.changeAt({ main: 2, sub: 0, isTombstone: false }), undefined);
			assert.deepEqual([store.compactRevision(), store.newestRevision()], [100, newest]);
			assert.deepEqual(problemsOf(store), []);
			const sizes = file.sql.prepare(
				'SELECT page_count - freelist_count AS used FROM pragma_page_count, pragma_freelist_count',
			);
			assert.equal(store.countUsedPages(), sizes.get()?.['used']);
		});
	}

	it('leaves out a transaction that is not committed', () => {
		using file = new KineFile(path);
		fill(file, 10);
		const committed = expectedOf(file);
		const walBytes = readFileSync(`${path}-wal`).length;
		file.sql.exec('PRAGMA cache_size=1; BEGIN');
		fill(file, 100);
		const store = read(path);
		assert.ok((store.file.wal.bytes ?? 0) > walBytes);
		assert.deepEqual(Array.from(store.changes(), textOf), committed);
		assert.equal(store.file.wal.damage, undefined);
	});

	it('reports a damaged WAL, and has the commits before the damage', () => {
		using file = new KineFile(path);
		file.checkpoint();
		const kept = file.put('/a', valueOf(1, 10));
		file.put('/b', Buffer.from('the lost value'));
		file.put('/c', valueOf(1, 10));
		const wal = readFileSync(`${path}-wal`);
		wal.write('T', wal.indexOf('the lost value'));
		const store = storeOf(readFileSync(path), wal);
		assert.equal(store.newestRevision(), kept);
		assert.match(store.file.wal.damage?.message ?? '', /frame of the WAL is damaged/);
		assert.match(storeOf(readFileSync(path), wal.subarray(4)).file.wal.damage?.message ?? '', /header of the WAL/);
	});

	it('reports a file that is cut, or of another program', () => {
		using file = new KineFile(path);
		fill(file, 100);
		file.checkpoint();
		const bytes = readFileSync(path);
		const cut = storeOf(bytes.subarray(0, bytes.length / 2));
		assert.ok([...cut.changes()].length > 10);
		assert.match(cut.damages.kept[0]?.message ?? '', /The file is truncated/);
		assert.throws(() => storeOf(bytes.subarray(0, 1000)), /damaged SQLite database: The file is truncated/);
		assert.throws(() => storeOf(bytes.subarray(0, 50)), /valid header/);
		file.sql.exec('ALTER TABLE kine RENAME TO other');
		assert.throws(() => read(path), /not that of K3s/);
	});

	it('ends at a page that refers to itself', () => {
		using file = new KineFile(path);
		fill(file, 50);
		file.checkpoint();
		const bytes = readFileSync(path);
		bytes.writeUInt32BE(2, 4096 + 8);
		const store = storeOf(bytes);
		assert.ok([...store.changes()].length > 10);
		assert.deepEqual(problemsOf(store).slice(0, 1), ['The page refers to page 2, which is already in use.']);
	});

	it('gives rows in order or an expected error, whichever bytes are wrong', async () => {
		using file = new KineFile(path, 512);
		fill(file, 60, 700);
		file.compact(30);
		file.checkpoint();
		const bytes = readFileSync(path);
		// Headers and pointers are at the beginning of a page.
		const place = fc.tuple(fc.nat(bytes.length / 512 - 1), fc.oneof(fc.nat(20), fc.nat(511)), fc.nat(255));
		const property = fc.property(fc.array(place, { minLength: 1, maxLength: 30 }), places => {
			const changed = Buffer.from(bytes);
			places.forEach(([page, at, byte]) => (changed[page * 512 + at] = byte));
			try {
				const store = storeOf(changed);
				problemsOf(store);
				const revisions = Array.from(store.changes(), ({ revision }) => revision.main);
				assert.deepEqual(
					revisions,
					[...new Set(revisions)].sort((a, b) => a - b),
				);
			} catch (error) {
				assert.ok(error instanceof ExpectedError, String(error));
			}
		});
		await fc.assert(property, { numRuns: 100 });
	});

	describe('while it is written', () => {
		function readDuring(disturb: (file: KineFile) => void) {
			using file = new KineFile(path);
			fill(file, 600, 600);
			const expected = expectedOf(file);
			// File times can be coarser than this test is long.
			utimesSync(path, 1, 1);
			const target = new Target(path);
			try {
				const store = target.keys();
				const found = Array.from(store.changes(), (change, at) => {
					if (at === 10) disturb(file);
					return textOf(change);
				});
				return { found, expected, isMixed: store.isMixed(), damages: store.damages.count };
			} finally {
				target.close();
			}
		}

		it('keeps the revision of its start, although the pages move and the WAL is overwritten', () => {
			const { found, expected, ...rest } = readDuring(file => {
				fill(file, 50);
				file.sql.exec('VACUUM');
				file.checkpoint();
				fill(file, 200);
			});
			assert.deepEqual(found, expected);
			assert.deepEqual(rest, { isMixed: false, damages: 0 });
		});

		it('is marked after a compaction', () => {
			const { isMixed, damages } = readDuring(file => {
				file.compact(500);
				file.checkpoint();
			});
			assert.deepEqual({ isMixed, damages }, { isMixed: true, damages: 0 });
		});
	});
});
