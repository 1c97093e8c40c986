import assert from 'node:assert/strict';
import { answerRead } from '../../../src/backup/answer.ts';
import { definedBy } from '../../../src/backup/resources.ts';
import type { KubeObject } from '../../../src/model/kubernetes.ts';
import { StoredCluster } from '../../../src/backup/stored-cluster.ts';
import { backupHistory, customResourceBytes } from '../../support/kubernetes-backup.ts';

describe('custom resources in a backup', () => {
	const history = backupHistory(customResourceBytes);
	const cluster = new StoredCluster(history, '/registry/', history.newest, { showSecrets: false });
	const get = (path: string, accept = 'application/json') =>
		answerRead(
			cluster,
			{ path, query: new URLSearchParams(), accept },
			{ now: Date.parse('2026-12-17T18:00:00Z'), unreadable: 'fail' },
		);

	it('are served in each version that their definition serves', () => {
		const versions = (get('/apis/example.com') as { versions: { version: string }[] }).versions;
		assert.deepEqual(
			versions.map(({ version }) => version),
			['v1', 'v1beta1'],
		);
		const list = get('/apis/example.com/v1beta1/databases') as { items: { apiVersion: string }[] };
		assert.deepEqual(new Set(list.items.map(({ apiVersion }) => apiVersion)), new Set(['example.com/v1beta1']));
	});

	it('are served only in their stored version if a webhook converts them', () => {
		const stored = get('/apis/apiextensions.k8s.io/v1/customresourcedefinitions/databases.example.com') as KubeObject;
		const definition = { ...stored, spec: { ...Object(stored['spec']), conversion: { strategy: 'Webhook' } } };
		assert.deepEqual(
			definedBy(definition, '/registry/').map(({ version }) => version),
			['v1'],
		);
	});

	it('have the columns of their definition', () => {
		const table = get('/apis/example.com/v1/databases', 'application/json;as=Table;v=v1;g=meta.k8s.io') as {
			columnDefinitions: { name: string }[];
			rows: { cells: unknown[] }[];
		};
		assert.deepEqual(
			table.columnDefinitions.map(({ name }) => name),
			['Name', 'Engine', 'Replicas', 'Ready', 'Zone', 'Age'],
		);
		assert.deepEqual(table.rows[0]?.cells, ['orders', 'postgres', 3, 'True', 'a', '60m']);
	});

	it('have a definition in v1, however it is stored', () => {
		const list = get('/apis/apiextensions.k8s.io/v1/customresourcedefinitions') as { items: { spec: object }[] };
		const [databases] = list.items;
		assert.deepEqual(Object.keys(databases?.spec ?? {}).sort(), [
			...['conversion', 'group', 'names', 'scope', 'versions'],
		]);
	});

	it('are unknown if another server has them', () => {
		assert.throws(() => get('/apis/metrics.k8s.io/v1beta1/nodes'), { status: 503, message: /not in etcd/ });
	});
});
