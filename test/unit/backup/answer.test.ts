import assert from 'node:assert/strict';
import { answerRead, RequestError } from '../../../src/backup/answer.ts';
import { RevisionTimes } from '../../../src/backup/revision-times.ts';
import type { StoredCluster } from '../../../src/backup/stored-cluster.ts';
import type { KubeObject } from '../../../src/model/kubernetes.ts';
import { backupCluster, backupHistory, beforeDeletion, canary } from '../../support/kubernetes-backup.ts';

interface List {
	readonly kind: string;
	readonly items: readonly KubeObject[];
	readonly metadata: { readonly continue?: string; readonly resourceVersion: string };
}

function get(cluster: StoredCluster, url: string, accept = 'application/json'): unknown {
	const { pathname, searchParams } = new URL(url, 'http://backup');
	return answerRead(cluster, { path: pathname, query: searchParams, accept }, { now: 0, unreadable: 'list' });
}

function names(cluster: StoredCluster, url: string): string[] {
	// A list of the API.
	return (get(cluster, url) as List).items.map(({ metadata }) => metadata.name);
}

describe('serving a backup like an API server', () => {
	it('has the same cells for pods if it skips the fields that no column shows', () => {
		const rowsOf = (query: string) => get(backupCluster(), `/api/v1/pods${query}`, 'as=Table').rows;
		const [short, whole] = [rowsOf(''), rowsOf('?includeObject=Object')];
		assert.ok(whole.length > 5 && whole.some(({ object }) => object.spec.volumes && object.metadata.managedFields));
		assert.ok(short.every(({ object }) => object.metadata.managedFields === undefined));
		assert.deepEqual(
			short.map(({ cells }) => cells),
			whole.map(({ cells }) => cells),
		);
	});

	it('lists the objects at a revision', () => {
		const configMaps = '/api/v1/namespaces/shop-system/configmaps';
		assert.deepEqual(names(backupCluster(beforeDeletion), configMaps), ['billing']);
		assert.deepEqual(names(backupCluster(), configMaps), []);
		assert.deepEqual(names(backupCluster(), '/api/v1/nodes'), ['cp1', 'cp2', 'cp3']);
	});

	it('returns one object, or an error if it is missing', () => {
		const url = '/apis/apps/v1/namespaces/shop-system/deployments/billing';
		const deployment = get(backupCluster(beforeDeletion), url) as KubeObject;
		assert.equal(deployment.kind, 'Deployment');
		assert.equal(deployment.metadata.namespace, 'shop-system');
		assert.throws(() => get(backupCluster(), url), {
			name: 'ExpectedError',
			status: 404,
			message: 'deployments.apps "billing" not found',
		});
	});

	it('selects by labels and fields', () => {
		const cluster = backupCluster();
		const pods = (query: string) => names(cluster, `/api/v1/pods?${new URLSearchParams(query)}`);
		assert.equal(pods('labelSelector=component=etcd').length, 3);
		assert.deepEqual(pods('labelSelector=component in (etcd, kube-scheduler),tier&fieldSelector=spec.nodeName=cp1'), [
			'etcd-cp1',
			'kube-scheduler-cp1',
		]);
		assert.equal(pods('labelSelector=!component').length, pods('').length - 12);
		assert.equal(pods('fieldSelector=status.phase!=Running').length, 0);
		assert.deepEqual(pods('fieldSelector=metadata.name==etcd-cp1,metadata.name!=etcd-cp2'), ['etcd-cp1']);
		assert.throws(() => pods('labelSelector=a b c'), RequestError);
	});

	it('returns a long list in pages', () => {
		const cluster = backupCluster();
		const all: string[] = [];
		let next: string | undefined = '';
		for (let pages = 0; next !== undefined; pages++) {
			assert.ok(pages < 20);
			const query = new URLSearchParams({ limit: '3', continue: next });
			const list = get(cluster, `/api/v1/pods?${query}`) as List;
			assert.ok(list.items.length <= 3);
			all.push(...list.items.map(({ metadata }) => metadata.name));
			next = list.metadata.continue;
		}
		assert.deepEqual(all, names(cluster, '/api/v1/pods'));
	});

	it('hides the values of Secrets', () => {
		const url = '/api/v1/secrets';
		const hidden = JSON.stringify(get(backupCluster(), url));
		assert.ok(hidden.includes('token-secret'));
		assert.ok(!hidden.includes(btoa(canary)));
		assert.ok(JSON.stringify(get(backupCluster(undefined, true), url)).includes(btoa(canary)));
	});

	it('returns the time of a revision', () => {
		const times = new RevisionTimes(backupHistory(), '/registry/');
		assert.equal(new Date(times.timeOf(136) ?? 0).toISOString().slice(0, 16), '2026-12-17T17:43');
		const deleted = times.timeOf(beforeDeletion) ?? 0;
		const revision = times.revisionAt(deleted) ?? 0;
		assert.ok(revision <= beforeDeletion && revision > beforeDeletion - 5, String(revision));
		assert.equal(times.revisionAt(0), undefined);
		assert.deepEqual([times.errorOf(beforeDeletion), times.errorOf(136)], [1, undefined]);
	});
});
