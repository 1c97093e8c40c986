import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileExecutor } from '../../../../../src/operations/run/snapshots/file-executor.ts';
import { allSnapshots } from '../../../../../src/operations/run/plans.ts';
import { newestGoodOf } from '../../../../../src/operations/run/snapshots/save-scheduled.ts';
import { snapshotsKnownHere } from '../../../../../src/storage/inspect/snapshots/known-here.ts';
import { ExpectedError } from '../../../../../src/base/errors.ts';
import { diskFixture } from '../../../../support/disk-fixture.ts';
import { makeTempDir, removeTempDir } from '../../../../support/temp-dir.ts';
import type { StepRun } from '../../../../../src/operations/executor.ts';

describe('The snapshot catalog', () => {
	let folder: string;
	beforeEach(() => (folder = makeTempDir('catalogue')));
	afterEach(() => removeTempDir(folder));

	let run: StepRun;
	beforeEach(() => {
		run = {
			deadline: AbortSignal.timeout(60_000),
			timeoutMs: 60_000,
			cancelled: new AbortController().signal,
			tell: () => undefined,
		};
	});
	const aboutOf = (takenAt: number, more = {}) => ({
		cluster: 'prod',
		clusterId: 'c1',
		member: 'm0',
		memberId: '1a',
		etcdVersion: '3.6.1',
		takenAt,
		atLeastRevision: 1,
		...more,
	});

	/** A file like that of `snapshot save`: a database with its hash. */
	function snapshot(name: string, change: (database: Buffer) => Buffer = database => database): string {
		const path = join(folder, name);
		const bytes = change(diskFixture('db'));
		writeFileSync(path, Buffer.concat([bytes, createHash('sha256').update(bytes).digest()]));
		return path;
	}

	const verify = (path: string, about = aboutOf(1)) =>
		fileExecutor(folder).act({ kind: 'file', operation: 'verify-snapshot', path, about }, run);
	const isGood = async (path: string) =>
		(await fileExecutor(folder).ask({ kind: 'file', question: 'snapshot-verified', path }, run)).holds;

	it('contains verified snapshots with revision and size, with private permissions', async () => {
		const path = snapshot('a.db');
		assert.equal(await isGood(path), false);
		await verify(path);
		assert.equal(await isGood(path), true);
		const [record] = await allSnapshots(folder);
		assert.equal(record?.sizeBytes, statSync(path).size);
		assert.ok(record.revision > 1 && record.entries > 10 && /^[0-9a-f]{64}$/.test(record.sha256));
		assert.equal(statSync(join(folder, 'catalogue')).mode & 0o777, 0o700);
	});

	it('is a fact of a diagnosis, or missing if it does not exist', async () => {
		assert.deepEqual(await snapshotsKnownHere(join(folder, 'nowhere')), []);
		const path = snapshot('a.db');
		await verify(path, aboutOf(7));
		const sizeBytes = statSync(path).size;
		const known = { clusterId: 'c1', file: 'a.db', takenAt: 7, sizeBytes };
		assert.deepEqual(await snapshotsKnownHere(folder), [{ ...known, state: 'good' }]);
		rmSync(path);
		assert.deepEqual(await snapshotsKnownHere(folder), [{ ...known, state: 'missing' }]);
	});

	it('returns the newest valid snapshot of a connection, and ignores future timestamps', async () => {
		await verify(snapshot('a.db'), aboutOf(7));
		await verify(snapshot('b.db'), aboutOf(9, { cluster: 'other' }));
		await verify(snapshot('c.db'), aboutOf(11));
		assert.equal(await newestGoodOf('prod', 12, folder), 11);
		assert.equal(await newestGoodOf('prod', 10, folder), 7, 'the clock was set back since');
		rmSync(join(folder, 'a.db'));
		assert.equal(await newestGoodOf('prod', 10, folder), undefined);
	});

	const damages: readonly (readonly [string, (path: string) => void])[] = [
		['was cut short', path => truncateSync(path, statSync(path).size - 100)],
		['lost its sum', path => truncateSync(path, statSync(path).size - 32)],
		['has another sum', path => writeFileSync(path, Buffer.concat([diskFixture('db'), Buffer.alloc(32)]))],
		['is empty', path => truncateSync(path, 0)],
		['is something else', path => writeFileSync(path, 'hello')],
	];
	for (const [what, damage] of damages) {
		it(`rejects a snapshot that ${what}`, async () => {
			const path = snapshot('a.db');
			damage(path);
			await assert.rejects(verify(path), ExpectedError);
			assert.deepEqual([await isGood(path), await allSnapshots(folder)], [false, []]);
		});
	}

	it('rejects a database with damaged pages, even if its hash is correct', async () => {
		const path = snapshot('a.db', database => {
			// Every page except the meta pages has an invalid type.
			for (let at = 2 * 4096; at < database.length; at += 4096) {
				database.writeUInt16LE(0xffff, at + 8);
			}
			return database;
		});
		await assert.rejects(verify(path), /problems\): The page has type/);
		assert.deepEqual(await allSnapshots(folder), []);
	});

	it('rejects a snapshot that is older than requested', async () => {
		await assert.rejects(verify(snapshot('a.db'), aboutOf(1, { atLeastRevision: 1_000_000 })), /ends at revision/);
		assert.deepEqual(await allSnapshots(folder), []);
	});

	it('detects missing and changed files', async () => {
		const path = snapshot('a.db');
		await verify(path);
		const later = new Date(Date.now() + 60_000);
		utimesSync(path, later, later);
		assert.equal((await allSnapshots(folder))[0]?.state, 'changed');
		rmSync(path);
		assert.equal((await allSnapshots(folder))[0]?.state, 'missing');
	});

	it('deletes the oldest valid snapshots of one cluster and folder, but never the newest', async () => {
		for (const [name, takenAt, clusterId] of [
			['a.db', 1, 'c1'],
			['b.db', 2, 'c1'],
			['c.db', 3, 'c1'],
			['d.db', 0, 'c2'],
		] as const) {
			await verify(snapshot(name), aboutOf(takenAt, { clusterId }));
		}
		const prune = (keep: number) =>
			fileExecutor(folder).act({ kind: 'file', operation: 'prune-snapshots', folder, clusterId: 'c1', keep }, run);
		await prune(2);
		assert.deepEqual(
			(await allSnapshots(folder)).map(({ path }) => path),
			['c.db', 'b.db', 'd.db'].map(name => join(folder, name)),
		);
		assert.ok(!existsSync(join(folder, 'a.db')));
		// A newer snapshot in another folder does not count, because it can disappear.
		mkdirSync(join(folder, 'mine'));
		await verify(snapshot(join('mine', 'e.db')), aboutOf(9, { clusterId: 'c1' }));
		await prune(2);
		assert.ok(existsSync(join(folder, 'b.db')), 'it was pushed out by one of another folder');
		await prune(0);
		assert.ok(existsSync(join(folder, 'c.db')), 'the newest stays whatever is asked');
	});
});
