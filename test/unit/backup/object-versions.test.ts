import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { changedFields, objectVersions } from '../../../src/backup/object-versions.ts';
import { backupHistory, canary, compactedBytes, walBytes, walName } from '../../support/kubernetes-backup.ts';
import { runInProcess } from '../../support/run-in-process.ts';

describe('quorum history', () => {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-history-'));
	before(() => {
		['snap', 'wal'].forEach(name => mkdirSync(join(folder, 'member', name), { recursive: true }));
		writeFileSync(join(folder, 'member', 'snap', 'db'), compactedBytes);
		writeFileSync(join(folder, 'member', 'wal', walName), walBytes);
	});
	after(() => rmSync(folder, { recursive: true }));
	const history = (...words: string[]) => runInProcess(['history', '.', ...words], folder);

	it('shows who created an object and when it was deleted, also after a compaction', async () => {
		const { stdout, code } = await history('cm', 'shop-system/billing');
		assert.equal(code, 0);
		assert.deepEqual(stdout.trim().split('\n'), [
			'2026-12-17T17:43:36Z  revision 111  created, written by kubeadm (from the WAL)',
			'2026-12-17T17:43:50Z  revision 122  deleted (from the WAL)',
		]);
	});

	it('compares each version with the one before', () => {
		const lease = '/registry/leases/kube-node-lease/cp1';
		const [first, second] = [...objectVersions(backupHistory(), lease)];
		assert.equal(first?.what, 'created');
		assert.deepEqual(second?.managers, ['kubelet']);
		assert.deepEqual(
			second?.changes.map(({ path }) => path).filter(path => path.startsWith('spec.')),
			['spec.renewTime'],
		);
	});

	it('never shows the values of a Secret', async () => {
		const { stdout } = await history('secret', 'shop-system/bootstrap-token-yugl1i', '--all');
		assert.match(stdout, /created/);
		assert.ok(!stdout.includes(canary) && !stdout.includes(btoa(canary)));
		const secret = (password: string) => ({
			apiVersion: 'v1',
			kind: 'Secret',
			metadata: { name: 'a', uid: '', annotations: { copy: password } },
			data: { password },
		});
		assert.deepEqual(changedFields(secret('old'), secret('new')), [
			{ path: 'metadata.annotations.copy', before: '(hidden)', after: '(hidden)' },
			{ path: 'data.password', before: '(hidden)', after: '(hidden)' },
		]);
	});

	it('says what it does not know', async () => {
		assert.match((await history('cm', 'a/b')).stderr, /ConfigMap "a\/b" not found/);
		assert.match((await history('nonsense', 'a')).stderr, /no resource "nonsense"/);
	});

	it('has the value of any key at that time for inspect', async () => {
		const key = '/registry/configmaps/shop-system/billing';
		const get = (path: string) => runInProcess(['inspect', path, 'get', key, '--revision', '115'], folder);
		assert.match((await get('.')).stdout, /revision: +111\n[^]*name: billing/);
		assert.match((await get('member/snap/db')).stderr, /Revision 115 has been compacted/);
	});
});
