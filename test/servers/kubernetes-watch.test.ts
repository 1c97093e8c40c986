import assert from 'node:assert/strict';
import { ApiClient } from '../../src/kubernetes/client/api-client.ts';
import { Discovery } from '../../src/kubernetes/client/discovery.ts';
import { accessOfContext } from '../../src/kubernetes/client/kube-access.ts';
import { readKubeconfig } from '../../src/kubernetes/client/kubeconfig/kubeconfig.ts';
import { Lists } from '../../src/kubernetes/client/lists.ts';
import { Watch } from '../../src/kubernetes/client/watch.ts';
import { kubernetesResources } from '../../src/model/kubernetes-resources.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';

const host = { env: {}, timeoutMs: 1000, requestMs: 30_000 };

async function clientOf(file: string): Promise<ApiClient> {
	const config = await readKubeconfig(file);
	const [context] = config.contexts;
	assert.ok(context);
	return new ApiClient(await accessOfContext(context, [config]), host);
}

async function until(what: string, holds: () => boolean): Promise<void> {
	for (const deadline = Date.now() + 60_000; !holds(); await new Promise(resolve => setTimeout(resolve, 50))) {
		if (Date.now() > deadline) assert.fail(`timed out waiting for ${what}`);
	}
}

describe('A watch', function () {
	this.timeout(240_000);
	let server: KubeApiServer;
	let client: ApiClient;
	let watch: Watch;
	const namespaceOf = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
	const names = () => watch.now().objects.map(({ metadata }) => metadata.name);

	before(async () => {
		server = await startKubeApiServer();
		await server.create(namespaceOf('first'));
		client = await clientOf(server.kubeconfig());
		const discovery = new Discovery(client);
		watch = new Watch({
			client,
			discovery,
			lists: new Lists(client, discovery),
			resource: kubernetesResources.namespaces,
			keep: ({ metadata }) => !metadata.name.startsWith('kube-'),
			onChange: () => undefined,
		});
	});
	after(async () => {
		watch?.stop();
		client?.close();
		await server?.close();
	});

	it('receives new and deleted objects after the initial list', async () => {
		await until('the list', () => watch.now().isComplete && names().includes('first'));
		await server.create(namespaceOf('second'));
		await until('a new object', () => names().includes('second'));
		await server.request('DELETE', '/api/v1/namespaces/second');
		await server.request('PUT', '/api/v1/namespaces/second/finalize', {
			...namespaceOf('second'),
			spec: { finalizers: [] },
		});
		await until('the deletion', () => !names().includes('second'));
		assert.ok(
			names().every(name => !name.startsWith('kube-')),
			names().join(),
		);
	});

	it('keeps its objects and reports a problem while the API server is down, then resumes', async () => {
		await server.stop();
		await until('the problem', () => watch.now().problem !== undefined);
		assert.ok(names().includes('first'));
		await server.start();
		await server.create(namespaceOf('third'));
		await until('the new object', () => names().includes('third'));
		assert.equal(watch.now().problem, undefined);
	});

	it('lists all objects again if its resource version has been compacted', async () => {
		const etcd = server.etcd;
		await server.stop();
		// Deletes an object and compacts the history, as after an hour of downtime.
		await etcd.etcdctl(['del', '/registry/namespaces/third']);
		for (let round = 0; round < 5; round++) await etcd.etcdctl(['put', `/quorum-test/${round}`, 'x']);
		await etcd.etcdctl(['compact', await etcd.revision()]);
		await server.start();
		await server.create(namespaceOf('fourth'));
		await until('the new object', () => names().includes('fourth'));
		await until('the deletion', () => !names().includes('third'));
	});
});
