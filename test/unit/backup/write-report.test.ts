import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeTally } from '../../../src/backup/write-tally.ts';
import { backupHistory, compactedBytes, finished, walBytes, walName } from '../../support/kubernetes-backup.ts';
import { runInProcess } from '../../support/run-in-process.ts';

describe('who writes most', () => {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-writes-'));
	before(() => {
		['snap', 'wal'].forEach(name => mkdirSync(join(folder, 'member', name), { recursive: true }));
		writeFileSync(join(folder, 'member', 'snap', 'db'), compactedBytes);
		writeFileSync(join(folder, 'member', 'wal', walName), walBytes);
	});
	after(() => rmSync(folder, { recursive: true }));

	it('counts writes by manager, resource and object, also those that failed', () => {
		const { total, groups } = finished(writeTally(backupHistory(compactedBytes, walBytes), '/registry/'));
		const lease = groups.object.get('/registry/leases/kube-system/kube-scheduler');
		assert.deepEqual([lease?.count, lease?.failed], [24, 4]);
		assert.equal(groups.manager.get('kubelet')?.count, 39);
		const sum = (group: 'resource' | 'prefix' | 'object') =>
			[...groups[group].values()].reduce((count, each) => count + each.count, 0);
		assert.deepEqual([sum('resource'), sum('prefix'), sum('object')], [total.count, total.count, total.count]);
		assert.equal(
			[...total.minutes.values()].reduce((a, b) => a + b),
			total.count,
		);
		// A snapshot has no writes that failed.
		assert.equal(finished(writeTally(backupHistory(), '/registry/')).total.failed, 0);
	});

	it('is printed by quorum history without an object', async () => {
		const { stdout } = await runInProcess(['history', '.'], folder);
		assert.match(stdout, /^143 writes, .* from 2026-12-17T17:40:21Z to 2026-12-17T17:43:59Z$/m);
		assert.match(stdout, /^ +39 +16 +0 +125\.2 KiB {2}kubelet$/m);
		assert.match((await runInProcess(['history', '.', 'cm'], folder)).stderr, /Specify the object/);
	});
});
