import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileExecutor } from '../../../../../src/operations/run/snapshots/file-executor.ts';
import { allSnapshots } from '../../../../../src/operations/run/plans.ts';
import { newestGoodOf } from '../../../../../src/operations/run/snapshots/save-scheduled.ts';
import { snapshotsKnownHere } from '../../../../../src/storage/inspect/snapshots/known-here.ts';
import { ExpectedError } from '../../../../../src/base/errors.ts';
import { endpointTag, seenCluster } from '../../../../../src/model/cluster-identity.ts';
import { ownSnapshots } from '../../../../../src/storage/analysis/own-snapshots.ts';
import { addToCatalogue } from '../../../../../src/storage/node/snapshot-catalogue.ts';
import { membersOf } from '../../../../../src/storage/format/cluster-buckets.ts';
import { Target } from '../../../../../src/storage/inspect/target.ts';
import { diskFixture } from '../../../../support/disk-fixture.ts';
import { makeTempDir, removeTempDir } from '../../../../support/temp-dir.ts';
import type { StepRun } from '../../../../../src/operations/executor.ts';

const [here, there] = ['http://127.0.0.1:1', 'http://127.0.0.1:2'];

describe('The snapshot catalog', () => {
	let folder: string;
	beforeEach(() => (folder = makeTempDir('catalogue')));
	afterEach(() => removeTempDir(folder));

	let memberId: string;
	beforeEach(async () => {
		const target = new Target(snapshot('members.db'));
		memberId = await target.readDatabase(async database => [...membersOf(database)][0]?.id ?? '');
		target.close();
	});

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
		memberId,
		etcdVersion: '3.6.1',
		takenAt,
		atLeastRevision: 1,
		endpoints: [here],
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
		const [{ memberIds, revision } = assert.fail()] = await allSnapshots(folder);
		const endpointTags = [endpointTag(here)];
		const known = { clusterId: 'c1', file: 'a.db', takenAt: 7, sizeBytes, memberIds, revision, endpointTags };
		assert.deepEqual(await snapshotsKnownHere(folder), [{ ...known, state: 'good' }]);
		rmSync(path);
		assert.deepEqual(await snapshotsKnownHere(folder), [{ ...known, state: 'missing' }]);
	});

	/** The cluster of the snapshots, a little later. */
	async function running(more = {}) {
		const [{ memberIds = [], revision } = assert.fail()] = await allSnapshots(folder);
		return { clusterId: 'c1', memberIds, revision, at: 100, endpoints: [here], ...more };
	}

	it('returns the newest valid snapshot of a cluster under any name, and ignores future timestamps', async () => {
		await verify(snapshot('a.db'), aboutOf(7, { cluster: 'former name' }));
		await verify(snapshot('b.db'), aboutOf(9, { clusterId: 'c2' }));
		await verify(snapshot('twin.db'), aboutOf(8, { endpoints: [there] }));
		await verify(snapshot('c.db'), aboutOf(11));
		const cluster = await running();
		assert.equal(await newestGoodOf(cluster, 12, folder), 11);
		assert.equal(await newestGoodOf(cluster, 10, folder), 7, 'the clock was set back since');
		assert.equal(await newestGoodOf({ ...cluster, revision: 1 }, 12, folder), undefined, 'it was rebuilt');
		assert.equal(await newestGoodOf({ endpoints: [there] }, 12, folder), 8, 'it does not respond');
		rmSync(join(folder, 'a.db'));
		assert.equal(await newestGoodOf(cluster, 10, folder), undefined);
	});

	it('lists snapshots by the identity of a cluster, and by address for two from one template', async () => {
		await verify(snapshot('a.db'), aboutOf(1, { cluster: 'former name' }));
		await verify(snapshot('twin.db'), aboutOf(2, { endpoints: [there] }));
		await verify(snapshot('other.db'), aboutOf(3, { clusterId: 'c2' }));
		const all = await allSnapshots(folder);
		const timesOf = (...clusters: [Awaited<ReturnType<typeof running>>, ...Awaited<ReturnType<typeof running>>[]]) =>
			ownSnapshots(all, clusters[0], clusters.slice(1)).map(({ takenAt }) => takenAt);
		const [cluster, twin] = [await running(), await running({ endpoints: [there] })];
		assert.deepEqual(timesOf(cluster), [2, 1], 'it can have moved');
		assert.deepEqual([timesOf(cluster, twin), timesOf(twin, cluster)], [[1], [2]]);
		assert.deepEqual(timesOf({ ...cluster, memberIds: ['ff'] }), []);
		assert.deepEqual(timesOf({ ...cluster, revision: 1 }), []);
		assert.deepEqual(timesOf({ ...cluster, revision: 1, at: 1 }), [2], 'saved after the revision was read');
		const lastKnown = cluster.memberIds.map(id => ({ id, endpoint: here }));
		assert.equal(ownSnapshots(all.slice(1), seenCluster({}, lastKnown)).length, 2);
		assert.deepEqual(ownSnapshots(all, seenCluster({})), []);
		assert.deepEqual(ownSnapshots(all, seenCluster({}, [{ id: '', endpoint: there }])), [all[1]]);
	});

	it('never deletes a snapshot that can be of another cluster with the same ID and name', async () => {
		await verify(snapshot('new.db'), aboutOf(9));
		const [{ createdAt: _, endpoints: __, state: ___, ...record } = assert.fail()] = await allSnapshots(folder);
		for (const [name, more] of Object.entries({
			new: { takenAt: 9, revision: 900, endpoints: [here] },
			twin: { takenAt: 8, revision: 800, endpoints: [there] },
			own: { takenAt: 7, revision: 5, endpoints: [here] },
			beforeRebuild: { takenAt: 6, revision: 600, endpoints: [here] },
			earlyBeforeRebuild: { takenAt: 5, revision: 4, endpoints: [here] },
			released: { takenAt: 7.5, revision: 700 },
		})) {
			const path = snapshot(`${name}.db`);
			await addToCatalogue(folder, { ...record, ...more, path, verifiedAt: Date.now() + 1000 });
		}
		await fileExecutor(folder).act(
			{ kind: 'file', operation: 'prune-snapshots', folder, clusterId: 'c1', keep: 1 },
			run,
		);
		assert.deepEqual(
			(await allSnapshots(folder)).map(({ takenAt }) => takenAt),
			[9, 8, 7.5, 6, 5],
		);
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
		await assert.rejects(verify(path), /1 problem\): The page has type/);
		assert.deepEqual(await allSnapshots(folder), []);
	});

	it('rejects a snapshot that is older than requested', async () => {
		await assert.rejects(verify(snapshot('a.db'), aboutOf(1, { atLeastRevision: 1_000_000 })), /ends at revision/);
		assert.deepEqual(await allSnapshots(folder), []);
	});

	it('rejects a snapshot of another cluster, and keeps the record of its owner', async () => {
		const path = snapshot('a.db');
		await verify(path);
		const before = await allSnapshots(folder);
		await assert.rejects(verify(path, aboutOf(2, { clusterId: 'c2', memberId: 'ff' })), /not a snapshot of cluster c2/);
		await assert.rejects(verify(path, aboutOf(2, { endpoints: [there] })), /saved by another plan/);
		assert.deepEqual(await allSnapshots(folder), before);
		await verify(path);
	});

	it('does not count a file of another cluster that an earlier version recorded', async () => {
		await verify(snapshot('a.db'));
		const [{ state: _, ...record } = assert.fail()] = await allSnapshots(folder);
		await addToCatalogue(folder, { ...record, memberId: 'ff' });
		const all = await allSnapshots(folder);
		assert.equal(all[0]?.state, 'foreign');
		assert.deepEqual(ownSnapshots(all, await running()), []);
		assert.deepEqual(await snapshotsKnownHere(folder), []);
		assert.equal(await newestGoodOf({ endpoints: [here] }, 12, folder), undefined);
	});

	it('deletes old snapshots whose records have no endpoints, and names those that it spares', async () => {
		await verify(snapshot('new.db'), aboutOf(9));
		const [{ createdAt: _, endpoints: __, state: ___, ...record } = assert.fail()] = await allSnapshots(folder);
		for (const cluster of ['prod', 'other']) {
			const path = snapshot(`${cluster}.db`);
			await addToCatalogue(folder, { ...record, cluster, takenAt: 1, path, verifiedAt: Date.now() + 1000 });
		}
		const prune = { kind: 'file', operation: 'prune-snapshots', folder, clusterId: 'c1', keep: 1 } as const;
		assert.match((await fileExecutor(folder).act(prune, run)) ?? '', /^1 snapshot deleted, 1 kept\..*: other\.db\.$/);
		assert.ok(!existsSync(join(folder, 'prod.db')) && existsSync(join(folder, 'other.db')));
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
