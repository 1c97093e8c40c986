import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { openBackup } from '../../../src/backup/node/open-backup.ts';
import { manifestsOf } from '../../../src/backup/node/manifests.ts';
import { findDeletions, type Deletions } from '../../../src/backup/node/undelete.ts';
import { applicable } from '../../../src/backup/applicable.ts';
import { isMissed } from '../../../src/backup/deleted-objects.ts';
import type { Json, KubeObject } from '../../../src/model/kubernetes.ts';
import { backupBytes, canary, compactedBytes, walBytes, walName } from '../../support/kubernetes-backup.ts';
import { runInProcess } from '../../support/run-in-process.ts';

function applied(kind: string, spec: Json, metadata: object = {}): Record<string, unknown> {
	const object: KubeObject = {
		apiVersion: kind === 'Job' ? 'batch/v1' : 'v1',
		kind,
		metadata: { name: 'a', uid: 'u', ...metadata },
		spec,
		status: {},
	};
	const manifest = applicable(object, ({ uid }) => uid === 'alive');
	return JSON.parse(JSON.stringify(manifest));
}

describe('a deleted object as a manifest', () => {
	it('contains only fields that the user set', () => {
		const metadata = {
			namespace: 'n',
			resourceVersion: '7',
			creationTimestamp: '2026-12-17T17:00:00Z',
			deletionTimestamp: '2026-12-17T18:00:00Z',
			generation: 3,
			finalizers: ['foregroundDeletion'],
			labels: { app: 'a' },
		};
		assert.deepEqual(applied('ConfigMap', { x: 1 }, metadata), {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: { name: 'a', namespace: 'n', labels: { app: 'a' } },
			spec: { x: 1 },
		});
	});

	it('is not offered if the cluster creates it again', () => {
		const missed = (kind: string, name: string, apiVersion = 'v1') =>
			isMissed({ apiVersion, kind, metadata: { name, uid: 'u', namespace: 'n' } });
		assert.equal(missed('ConfigMap', 'settings'), true);
		assert.equal(missed('ConfigMap', 'kube-root-ca.crt'), false);
		assert.equal(missed('IPAddress', '10.96.0.7', 'networking.k8s.io/v1'), false, 'It belongs to a Service.');
	});

	it('keeps only references to existing owners', () => {
		const owner = (uid: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', name: 'o', uid });
		const { metadata } = applied('Secret', {}, { ownerReferences: [owner('alive'), owner('gone')] });
		assert.deepEqual(metadata, { name: 'a', ownerReferences: [owner('alive')] });
	});

	it('omits fields that the cluster assigns', () => {
		const { spec: service } = applied('Service', { clusterIP: '10.96.0.7', clusterIPs: ['10.96.0.7'], ports: [] });
		assert.deepEqual(service, { ports: [] });
		assert.deepEqual(applied('Service', { clusterIP: 'None' })['spec'], { clusterIP: 'None' });
		assert.deepEqual(applied('Pod', { nodeName: 'cp1', containers: [] })['spec'], { containers: [] });
		const claim = { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } };
		assert.deepEqual(applied('PersistentVolumeClaim', { volumeName: 'pv-1' }, claim), {
			apiVersion: 'v1',
			kind: 'PersistentVolumeClaim',
			metadata: { name: 'a' },
			spec: { volumeName: 'pv-1', storageClassName: '' },
		});
		const claimRef = { kind: 'PersistentVolumeClaim', name: 'c', uid: 'u', resourceVersion: '3' };
		assert.deepEqual(applied('PersistentVolume', { claimRef })['spec'], {
			claimRef: { kind: 'PersistentVolumeClaim', name: 'c' },
		});
		const template = { metadata: { labels: { 'controller-uid': 'u', app: 'a' } }, spec: {} };
		assert.deepEqual(applied('Job', { selector: { matchLabels: { 'controller-uid': 'u' } }, template })['spec'], {
			suspend: true,
			template: { metadata: { labels: { app: 'a' } }, spec: {} },
		});
	});
});

describe('quorum undelete', () => {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-undelete-'));
	before(() => writeFileSync(join(folder, 'snapshot.db'), backupBytes));
	after(() => rmSync(folder, { recursive: true }));
	const { signal } = new AbortController();
	const undelete = (...words: string[]) => runInProcess(['undelete', 'snapshot.db', ...words], folder);

	it('lists objects that no controller recreates, with the time of their deletion', async () => {
		const { stdout, stderr } = await undelete();
		assert.deepEqual(stdout.trim().split('\n'), [
			'2026-12-17T17:43:50Z  ConfigMap/kube-system/coredns',
			'2026-12-17T17:43:50Z  Deployment/shop-system/billing',
			'2026-12-17T17:43:50Z  ConfigMap/shop-system/billing',
			'2026-12-17T17:43:50Z  Namespace/shop-system',
			'2026-12-17T17:43:50Z  Secret/shop-system/bootstrap-token-yugl1i',
			'2026-12-17T17:43:50Z  ServiceAccount/shop-system/billing',
		]);
		assert.match(stderr, /deletions since 2026-12-17T17:4/);
		assert.match((await undelete('--all')).stdout, /Pod\/shop-system\/billing-/);
	});

	it('prints one object, or a namespace with its contents in an order that can be applied', async () => {
		for (const kind of ['deploy', 'Deployment', 'deployments']) {
			const { stdout } = await undelete(kind, 'shop-system/billing');
			assert.match(
				stdout,
				/^# Save the YAML as FILE.*\n# kubectl apply --server-side .*\napiVersion: apps\/v1\nkind: Deployment\nmetadata:\n {2}name: billing\n/,
			);
			assert.doesNotMatch(stdout, /uid|status:|resourceVersion|managedFields/);
		}
		const { stdout } = await undelete('--namespace', 'shop-system', '--yaml');
		const kinds = parseAllDocuments(stdout).map(document => document.get('kind'));
		assert.deepEqual(kinds, ['Namespace', 'ServiceAccount', 'ConfigMap', 'Deployment']);
	});

	it('finds compacted objects in the WAL of a data directory', async () => {
		const member = join(folder, 'data', 'member');
		['snap', 'wal'].forEach(name => mkdirSync(join(member, name), { recursive: true }));
		writeFileSync(join(member, 'snap', 'db'), compactedBytes);
		writeFileSync(join(member, 'wal', walName), walBytes);
		const backups = await Promise.all(
			['snapshot.db', 'data/member/snap/db', 'data'].map(path => openBackup(join(folder, path), signal)),
		);
		const [snapshot, compacted, data] = await Promise.all(
			backups.map(backup => findDeletions(backup, { all: true }, signal)),
		);
		const labels = (deletions?: Deletions) => deletions?.found.map(({ label }) => label);
		assert.deepEqual(labels(compacted), []);
		assert.deepEqual(labels(data), labels(snapshot));
		assert.ok(data);
		assert.match(manifestsOf(data, false).yaml, /^apiVersion: v1\nkind: Namespace\n/);
		backups.forEach(each => each.close());
	});

	it('gives the objects of a moment, also if the backup does not show them as deleted', async () => {
		const { stderr } = await undelete('--namespace', 'kube-system');
		const [, at = ''] = /exists at the end of the backup.* use --at (\d+)/.exec(stderr) ?? [];
		const now = await undelete('--namespace', 'kube-system', '--at', at, '--yaml');
		assert.match(now.stdout, /^kind: Namespace$/m);
		assert.match(now.stderr, /overwrites objects that exist/);
		const coredns = /^kind: ConfigMap\nmetadata:\n {2}name: coredns$/m;
		assert.doesNotMatch(now.stdout, coredns);
		assert.match((await undelete('--namespace', 'kube-system', '--at', '118', '--yaml')).stdout, coredns);
	});

	it('rejects options that would be ignored, and an exclusion that matches nothing', async () => {
		for (const [words, message] of [
			[['--context', 'a'], /need --apply/],
			[['--without-claims', '--yaml'], /with KIND and NAME/],
			[['--apply', '--yaml'], /either --apply or --yaml/],
			[['--yaml', '--exclude', 'cm/shop-system/biling'], /matches no deleted object/],
		] as const) {
			const { code, stdout, stderr } = await undelete(...words);
			assert.deepEqual({ code, stdout }, { code: 2, stdout: '' });
			assert.match(stderr, message);
		}
	});

	it('reports missing objects', async () => {
		const missing = await undelete('cm', 'shop-system/other');
		assert.equal(missing.code, 2);
		assert.match(missing.stderr, /No deleted cm "shop-system\/other" found/);
	});

	it('prints the values of a Secret only with --reveal', async () => {
		const secret = ['secret', 'shop-system/bootstrap-token-yugl1i'];
		const hidden = await undelete(...secret);
		assert.equal(hidden.code, 2);
		assert.match(hidden.stderr, /Use --reveal/);
		const all = await undelete('--yaml');
		assert.match(all.stderr, /Secrets left out: 1/);
		assert.ok(![hidden.stdout, all.stdout].some(text => text.includes(btoa(canary))));
		assert.ok((await undelete(...secret, '--reveal')).stdout.includes(btoa(canary)));
	});
});
