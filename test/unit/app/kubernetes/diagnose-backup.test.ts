import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JsonReport } from '../../../support/command-line.ts';
import { diskFixture } from '../../../support/disk-fixture.ts';
import { backupBytes, beforeDeletion, canary } from '../../../support/kubernetes-backup.ts';
import { runInProcess } from '../../../support/run-in-process.ts';

describe('quorum diagnose --backup', () => {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-backup-'));
	before(() => writeFileSync(join(folder, 'snapshot.db'), backupBytes));
	after(() => rmSync(folder, { recursive: true }));

	async function verdicts(...more: string[]) {
		const { stdout, code } = await runInProcess(
			['diagnose', '--backup', 'snapshot.db', '--format', 'json', ...more],
			folder,
		);
		// The report that the command prints.
		const report = JSON.parse(stdout) as JsonReport;
		const of = (id: string) => report.verdicts.find(({ check }) => check === `kubernetes/${id}`);
		return { code, of, stdout, failed: report.verdicts.filter(({ verdict }) => verdict === 'failed') };
	}

	it('reports problems caused by the deletion, and runtime checks as unknown', async () => {
		const { code, of, failed, stdout } = await verdicts();
		assert.equal(code, 1);
		assert.deepEqual(
			failed.map(({ check }) => check),
			['kubernetes/configuration-missing'],
		);
		assert.match(of('configuration-missing')?.findings?.[0]?.message ?? '', /ConfigMap coredns/);
		assert.equal(of('node-not-ready')?.verdict, 'passed');
		assert.equal(of('node-lease-stale')?.verdict, 'passed');
		assert.equal(of('api-server-not-ready')?.verdict, 'unknown');
		assert.equal(of('clock-skew')?.verdict, 'unknown');
		assert.ok(!stdout.includes(canary));
	});

	it('reports no problems before the deletion', async () => {
		assert.deepEqual((await verdicts('--at', String(beforeDeletion))).failed, []);
		assert.deepEqual((await verdicts('--at', '2026-12-17T17:43:50Z')).failed, []);
	});

	it('names the revisions that it has', async () => {
		const args = ['diagnose', '--backup', 'snapshot.db', '--at'];
		for (const at of ['900', '2020-01-01']) {
			const { code, stderr } = await runInProcess([...args, at], folder);
			assert.equal(code, 2);
			assert.match(stderr, /revisions 1 \(2026-12-17T17:4\S+\) to 136 \(2026-12-17T17:43:59\S+\)/);
		}
		assert.match((await runInProcess([...args, 'yesterday'], folder)).stderr, /neither a revision nor a time/);
	});

	it('refuses a damaged database and one without Kubernetes', async () => {
		writeFileSync(join(folder, 'damaged.db'), Buffer.from(backupBytes).fill(0xff, 9 * 4096, 30 * 4096));
		writeFileSync(join(folder, 'empty.db'), diskFixture('db'));
		const ran = (file: string) => runInProcess(['diagnose', '--backup', file], folder);
		assert.match((await ran('damaged.db')).stderr, /damaged/);
		assert.match((await ran('empty.db')).stderr, /no Kubernetes objects|no Leases/);
	});
});
