import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BackupCluster } from '../../../../src/app/browse/backup-cluster.ts';
import { compareClusters } from '../../../../src/app/kubernetes/compare-clusters.ts';
import { listNamespaceRows } from '../../../../src/app/browse/namespace-rows.ts';
import { makeNodeSection } from '../../../../src/app/browse/node-rows.ts';
import { readSeen } from '../../../../src/app/browse/seen.ts';
import { objectText } from '../../../../src/app/browse/object-text.ts';
import { openBackup, type OpenBackup } from '../../../../src/backup/node/open-backup.ts';
import { ApiError } from '../../../../src/kubernetes/client/api-client.ts';
import type { ApiCall } from '../../../../src/kubernetes/client/calls.ts';
import { objectLabel } from '../../../../src/model/kubernetes.ts';
import { backupBytes, beforeDeletion, canary } from '../../../support/kubernetes-backup.ts';

describe('a backup in the sidebar', () => {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-sidebar-'));
	const { signal } = new AbortController();
	let backup: OpenBackup;

	before(async () => {
		const path = join(folder, 'snapshot.db');
		writeFileSync(path, backupBytes);
		backup = await openBackup(path, signal);
	});
	after(() => {
		backup.close();
		rmSync(folder, { recursive: true });
	});

	it('has the objects of the chosen moment, and its time', async () => {
		const [before, newest] = [new BackupCluster('a', backup, String(beforeDeletion)), new BackupCluster('b', backup)];
		const names = async (cluster: BackupCluster) =>
			(await listNamespaceRows(cluster.opened(), 'default')).map(({ label }) => label);
		assert.ok((await names(before)).includes('shop-system'));
		assert.ok(!(await names(newest)).includes('shop-system'));
		assert.equal(new Date(newest.now()).toISOString().slice(0, 19), '2026-12-17T17:43:59');
		assert.ok(before.now() < newest.now());
	});

	it('counts its nodes without a diagnosis', async () => {
		const listed = await new BackupCluster('a', backup).listed(assert.ifError);
		assert.deepEqual(listed.gaps, {});
		assert.match(makeNodeSection(readSeen(listed))?.description ?? '', /^(\d)\/\1$/);
	});

	it('leads from a namespace to the kinds that have objects, and to those objects', async () => {
		const open = async (rows, label) => rows.find(row => row.label === label).load();
		const cluster = new BackupCluster('a', backup, String(beforeDeletion)).opened();
		const namespaces = await listNamespaceRows(cluster, 'default');
		const kinds = await open(namespaces, 'shop-system');
		assert.deepEqual(
			kinds.map(({ label }) => label),
			['Pods', 'Deployments', 'ConfigMaps', 'Secrets', 'ReplicaSets', 'ServiceAccounts'],
		);
		assert.equal(kinds[0].description, String((await open(kinds, 'Pods')).length));
		const [billing] = await open(kinds, 'Deployments');
		assert.equal(objectLabel(billing.object), 'Deployment/shop-system/billing');
		assert.match(await objectText(cluster, billing.object, signal), /replicas: 2/);
		const nodes = await open(await open(namespaces, 'Cluster-wide'), 'Nodes');
		assert.match(nodes.find(({ label }) => label === 'cp3').description, /^Ready/);
	});

	it('compares two moments by who wrote the objects', async () => {
		const [before, newest] = [new BackupCluster('a', backup, String(beforeDeletion)), new BackupCluster('b', backup)];
		const { found, gaps } = await compareClusters(before.opened(), newest.opened(), signal);
		assert.deepEqual(gaps, []);
		assert.deepEqual(found.map(({ object, what }) => `${what} ${objectLabel(object)}`).sort(), [
			'deleted ConfigMap/kube-system/coredns',
			'deleted ConfigMap/shop-system/billing',
			'deleted Deployment/shop-system/billing',
			'deleted Namespace/shop-system',
			'deleted Secret/shop-system/bootstrap-token-yugl1i',
			'deleted ServiceAccount/shop-system/billing',
		]);
		const back = await compareClusters(newest.opened(), before.opened(), signal);
		assert.deepEqual(new Set(back.found.map(({ what }) => what)), new Set(['created']));
	});

	it('skips resources that neither side has, and reports those that only the backup has', async () => {
		const stored = new BackupCluster('a', backup).opened();
		// Stands in for an API server that serves the group of these resources, but not the resources.
		const client = Object.create(stored.client);
		client.sizedJson = (call: ApiCall, inTime: AbortSignal) =>
			/\/(clustertrustbundles|podtemplates|namespaces)\?/.test(call.path)
				? Promise.reject(new ApiError(404, 'not found', {}))
				: stored.client.sizedJson(call, inTime);
		const { found, gaps } = await compareClusters(stored, { ...stored, client }, signal);
		assert.deepEqual(found, []);
		assert.ok(gaps.includes('namespaces: not found'));
		assert.doesNotMatch(gaps.join(), /clustertrustbundles|podtemplates/);
	});

	it('never shows the value of a Secret', async () => {
		const { lists, client, discovery } = new BackupCluster('a', backup, String(beforeDeletion)).opened();
		const secret = { apiVersion: 'v1', kind: 'Secret', namespace: 'shop-system', name: 'bootstrap-token-yugl1i' };
		const text = await objectText({ lists, client, discovery }, secret, signal, 'source');
		assert.match(text, /kind: Secret/);
		const { text: list } = await client.text({ verb: 'GET', path: '/api/v1/secrets' }, signal);
		for (const shown of [text, list]) {
			assert.ok(!shown.includes(canary) && !shown.includes(btoa(canary)));
		}
	});
});
