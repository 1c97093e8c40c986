import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { listNamespaceRows } from '../../src/app/browse/namespace-rows.ts';
import { ObjectIndex } from '../../src/app/browse/object-index.ts';
import { objectText } from '../../src/app/browse/object-text.ts';
import { limitsOf } from '../../src/app/kubernetes/diagnose.ts';
import { openCluster } from '../../src/kubernetes/client/open-cluster.ts';
import { answerObjects } from '../../src/mcp/readers/objects.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { grantOf } from '../support/quorum-kubernetes.ts';

const password = 'correct-horse-battery';

describe('The rows below Namespaces on a real API server @release', function () {
	this.timeout(120_000);
	let server: KubeApiServer;
	const opened = [];
	const inShop = (kind, name, fields = {}, meta = {}) => ({
		apiVersion: 'v1',
		kind,
		metadata: { name, namespace: 'shop', ...meta },
		...fields,
	});

	before(async () => {
		server = await startKubeApiServer({ users: ['dev'] });
		await server.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
		const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } };
		const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': password };
		await server.createAll([
			{
				apiVersion: 'apiextensions.k8s.io/v1',
				kind: 'CustomResourceDefinition',
				metadata: { name: 'carts.shop.example' },
				spec: {
					group: 'shop.example',
					scope: 'Namespaced',
					names: { kind: 'Cart', plural: 'carts' },
					versions: [version],
				},
			},
			inShop('Secret', 'database', { stringData: { password } }, { annotations }),
			inShop('ResourceQuota', 'limits', { spec: { hard: { pods: '10' } } }),
			...Array.from({ length: 130 }, (_, at) => inShop('ConfigMap', `settings-${at}`)),
			...grantOf('dev', [{ apiGroups: [''], resources: ['configmaps'], verbs: ['list'] }], 'shop'),
		]);
		while (!(await server.request('GET', '/apis')).body.includes('shop.example')) await setTimeout(100);
		await server.create({ ...inShop('Cart', 'first'), apiVersion: 'shop.example/v1' });
	});

	after(async () => {
		opened.forEach(cluster => cluster.close());
		await server?.close();
	});

	/** Also gives all that the API server has sent. */
	async function connect(user: string) {
		const cluster = await openCluster(
			{ file: server.kubeconfig({ name: user, user }) },
			{ env: {}, ...limitsOf(20_000) },
		);
		opened.push(cluster);
		const [received, ask] = [[], cluster.client.anyStatus.bind(cluster.client)];
		cluster.client.anyStatus = (...args) => ask(...args).then(answer => (received.push(answer.text), answer));
		return { cluster, received, namespaces: await listNamespaceRows(cluster, 'shop') };
	}

	const open = (rows, label) => rows.find(row => row.label === label).load();
	const linesOf = rows => rows.map(({ label, description }) => `${label} ${description}`.trim());

	it('can be searched, by a limited user in the own namespace', async () => {
		const count = async (user: string) => {
			const index = new ObjectIndex();
			await index.read((await connect(user)).cluster, 'shop', () => undefined, AbortSignal.timeout(60_000));
			assert.ok(!JSON.stringify(index.search('', 10_000)).includes(password));
			return [
				...['settings-', 'shop/first', 'database'].map(typed => index.search(typed, 1).total),
				index.incomplete.size > 0,
			];
		};
		assert.deepEqual(
			[await count('admin'), await count('dev')],
			[
				[130, 1, 1, false],
				[130, 0, 0, true],
			],
		);
	});

	it('are read by an assistant, except for Secrets', async () => {
		const { cluster } = await connect('admin');
		const read = query => answerObjects({ facts: {}, objects: cluster }, query, AbortSignal.timeout(60_000));
		assert.equal((await read({ kind: 'carts.shop.example', name: 'first' })).object.kind, 'Cart');
		assert.ok(!(await read({})).kinds.includes('Secret'));
	});

	it('are the kinds that have objects, with their number, and each object can be shown', async () => {
		const { cluster, namespaces } = await connect('admin');
		const kinds = await open(namespaces, 'shop');
		assert.deepEqual(linesOf(kinds), [
			...['ConfigMaps 130', 'Secrets 1', 'ResourceQuotas 1', 'Roles 1', 'RoleBindings 1'],
			'Carts 1 · shop.example',
		]);
		for (const [label, text] of [
			['Carts', /kind: Cart/],
			['ResourceQuotas', /pods: ["']10/],
		]) {
			const [{ object }] = await open(kinds, label);
			assert.match(await objectText(cluster, object, AbortSignal.timeout(20_000)), text);
		}
		const shared = linesOf(await open(namespaces, 'Cluster-wide'));
		assert.ok(
			shared.includes('CustomResourceDefinitions 1') && !shared.some(line => line.startsWith('Nodes')),
			`${shared}`,
		);
	});

	it('come in pages', async () => {
		const first = await open(await open((await connect('admin')).namespaces, 'shop'), 'ConfigMaps');
		const rest = await open(first, '30 more');
		assert.deepEqual([first.length, new Set([...first.slice(0, -1), ...rest].map(({ id }) => id)).size], [101, 130]);
	});

	it('never load the value of a Secret, also not from its annotation', async () => {
		const { namespaces, received } = await connect('admin');
		assert.match(linesOf(await open(await open(namespaces, 'shop'), 'Secrets')).join(), /^database Opaque/);
		assert.ok(![password, btoa(password)].some(text => received.join().includes(text)));
	});

	it('have the namespace of the context for a user who cannot list namespaces', async () => {
		const { namespaces } = await connect('dev');
		assert.match(linesOf(namespaces).join('\n'), /^Cluster-wide\nshop\n.*list.*namespaces/);
		assert.match(
			linesOf(await open(namespaces, 'shop')).join('\n'),
			/^ConfigMaps 130\nNo permission to list \d+ kinds$/,
		);
	});
});
