import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DatabaseBrowser } from '../../../../../src/storage/inspect/browse/database-browser.ts';
import { ExpectedError } from '../../../../../src/base/errors.ts';
import { writeLargeDatabase } from '../../../../support/large-database.ts';
import { makeTempDir, removeTempDir } from '../../../../support/temp-dir.ts';

const never = new AbortController().signal;
const MiB = 1024 * 1024;

describe('browsing a database', () => {
	let dir: string;
	let large: string;

	before(() => {
		dir = makeTempDir('browse');
		large = join(dir, 'large.db');
		// A sparse file of 1 GiB.
		writeLargeDatabase(large, 1024, MiB);
	});
	after(() => removeTempDir(dir));

	it('reads a small part of a large file for the first screen', () => {
		const browser = new DatabaseBrowser(large);
		const overview = browser.overview();
		const page = browser.changes();
		const bytes = browser.bytesRead;
		browser.close();
		assert.equal(overview.isSmall, false);
		assert.ok(overview.fileBytes > 1024 * MiB);
		assert.equal(page.changes[0]?.shown, '/registry/things/default/thing-001023');
		assert.equal(page.hasMore, true);
		assert.ok(bytes < 12 * MiB, `${bytes} bytes`);
	});

	it('reports progress and keeps the keys that were read before it is canceled', async () => {
		const browser = new DatabaseBrowser(large, 0);
		const reported: number[] = [];
		const stop = new AbortController();
		const part = await browser.read(stop.signal, share => {
			reported.push(share);
			stop.abort();
		});
		assert.deepEqual([part.isWhole, reported.length], [false, 1]);
		assert.ok(part.keys > 0 && part.keys < 1024, `${part.keys} keys`);
		assert.deepEqual(
			part.parts.map(({ kind }) => kind),
			['live', 'history', 'unread'],
		);
		const { rows } = browser.rows('/registry/things/default/');
		assert.equal(rows.length === part.keys ? rows.at(-1)?.shown : 'thing-001023', 'thing-001023');
		assert.equal(rows.length, Math.min(200, part.keys));
		const complete = await browser.read(never, () => undefined);
		assert.deepEqual([complete.isWhole, complete.keys], [true, 1024]);
		assert.equal(
			complete.parts.reduce((sum, { bytes }) => sum + bytes, 0),
			browser.overview().fileBytes,
		);
		browser.close();
	});

	it('continues with older revisions', async () => {
		const browser = new DatabaseBrowser(large);
		const newest = await browser.read(never, () => undefined, { maxChanges: 1000 });
		assert.deepEqual([newest.isWhole, newest.oldest, newest.keys], [false, 26, 1000]);
		const older = await browser.read(never, () => undefined, { asOf: (newest.oldest ?? 0) - 1 });
		assert.deepEqual([older.isWhole, older.asOf, older.keys], [true, 25, 24]);
		assert.deepEqual(
			older.parts.map(({ kind }) => kind),
			['history', 'unread'],
		);
		assert.equal(browser.rows('/registry/things/default/').rows.at(-1)?.shown, 'thing-000023');
		browser.close();
	});

	it('shows each change of a key, including deletions, and rejects unknown ones', async () => {
		const browser = new DatabaseBrowser(join(process.cwd(), 'test', 'fixtures', 'disk', 'db'));
		await browser.read(never, () => undefined);
		const { changes } = browser.key('/registry/pods/default/p3');
		assert.deepEqual(
			changes.map(change => browser.value(change, false).what),
			['deleted', 'text', 'text'],
		);
		assert.throws(() => browser.value({ main: 4711, sub: 0, isTombstone: false }, false), ExpectedError);
		browser.close();
	});

	it('rejects a file that is not a database', () => {
		const browser = new DatabaseBrowser(join(process.cwd(), 'package.json'));
		assert.throws(() => browser.overview(), /database/);
		browser.close();
	});
});
