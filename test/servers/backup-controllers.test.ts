import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { serveBackup, type ServedBackup } from '../../src/backup/node/serve-backup.ts';
import { builtInColumns } from '../../src/backup/tables.ts';
import type { KubeObject } from '../../src/model/kubernetes.ts';
import { quorum } from '../support/command-line.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { writeRegistry } from '../support/registry-objects.ts';
import { ServerProcess } from '../support/server-process.ts';

/** A workload in the namespace `shop`. */
function workload(apiVersion: string, kind: string, name: string, pod: object = {}) {
	const labels = { app: name };
	const template = { metadata: { labels }, spec: { containers: [{ name, image: 'app:1' }], ...pod } };
	const selector = kind !== 'Job' && { selector: { matchLabels: labels } };
	return { apiVersion, kind, metadata: { name, namespace: 'shop' }, spec: { ...selector, template } };
}

function billing(image: string, ...variables: readonly string[]) {
	const env = variables.map(name => ({ name, value: 'on' }));
	return workload('apps/v1', 'Deployment', 'billing', { containers: [{ name: 'billing', image, env }] });
}

describe('a backup of a real API server with controllers', function () {
	this.timeout(180_000);
	let server: KubeApiServer;
	let controllers: ServerProcess;
	let program = '';
	const served: ServedBackup[] = [];
	const kubeconfigs = { live: '', snapshot: '', compacted: '' };
	type Source = keyof typeof kubeconfigs;
	/** Names of all stored resources, and what the API server answered for them at the revision of the snapshot. */
	let resources: string[] = [];
	let expected: Awaited<ReturnType<typeof answersOf>>;

	async function kubectl(source: Source, ...args: readonly string[]): Promise<string> {
		const env = { PATH: process.env['PATH'], HOME: server.dir, KUBECONFIG: kubeconfigs[source] };
		return (await promisify(execFile)(program, ['-n', 'shop', ...args], { env, maxBuffer: 2 ** 26 })).stdout;
	}

	function file(name: string, content: string | object): string {
		writeFileSync(join(server.dir, name), typeof content === 'string' ? content : JSON.stringify(content));
		return join(server.dir, name);
	}

	async function answersOf(source: Source) {
		const list = await kubectl(source, 'get', resources.join(), '-A', '-o', 'json', '--show-managed-fields');
		const tables = await kubectl(source, 'get', Object.keys(builtInColumns).join(), '-A', '-o', 'wide');
		// The exit code is 1 if there is a difference.
		const diff = await kubectl(source, 'diff', '-f', file('changed.json', billing('app:2', 'C', 'NEW', 'A'))).catch(
			(error: { stdout: string }) => error.stdout,
		);
		return {
			// The API server renews its own Lease at any time.
			objects: (JSON.parse(list).items as KubeObject[]).filter(
				({ metadata }) => !metadata.name.startsWith('apiserver-'),
			),
			tables: tables
				.replaceAll(/(?<=\s)(\d+[ms])+(?=\s)/g, 'AGE')
				.replaceAll(/ +/g, ' ')
				.split('\n\n')
				.map(table => table.split('\n')),
			diff: diff.match(/^[-+] (?! generation).*/gm),
		};
	}

	async function serve(source: Source, path: string, revision: string): Promise<void> {
		const backup = await serveBackup(path, [revision], new AbortController().signal, { showSecrets: true });
		served.push(backup);
		kubeconfigs[source] = file(`${source}.kubeconfig`, backup.kubeconfig);
	}

	const until = (state: string, ...objects: readonly string[]) =>
		kubectl('live', 'wait', `--for=${state}`, '--timeout=120s', ...objects);

	/** A ConfigMap that the garbage collector deletes with the Deployment. */
	let dependent: object;

	before(async () => {
		program = (await ensureKubernetes('kubectl')).file;
		server = await startKubeApiServer();
		kubeconfigs.live = server.kubeconfig();
		await writeRegistry(server);
		await server.create(workload('apps/v1', 'DaemonSet', 'agent'));
		await server.create(workload('batch/v1', 'Job', 'import', { restartPolicy: 'Never' }));
		const manifest = file('billing.json', billing('app:1', 'A', 'B', 'C'));
		const uid = await kubectl('live', 'apply', '-f', manifest, '-o', 'jsonpath={.metadata.uid}');
		const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'billing', uid }];
		dependent = {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: { name: 'rates', ownerReferences },
			data: { tax: '19' },
		};
		await kubectl('live', 'create', '-f', file('rates.json', dependent));
		const { file: manager } = await ensureKubernetes('kube-controller-manager');
		controllers = new ServerProcess('kube-controller-manager', manager, [
			...[`--kubeconfig=${kubeconfigs.live}`, '--leader-elect=false', '--secure-port=0'],
		]);
		controllers.launch();
		await until('jsonpath={.status.replicas}=1', 'deployment/billing', 'statefulset/store');
		await until('create', 'endpoints/web');
		await controllers.end('SIGKILL');

		const names = await kubectl('live', 'api-resources', '--verbs=watch', '-o', 'name');
		// The same objects as `events`, in a version that is not stored.
		resources = names.split('\n').filter(name => name !== '' && name !== 'events.events.k8s.io');
		expected = await answersOf('live');
		const revision = await server.etcd.revision();
		await server.etcd.etcdctl(['snapshot', 'save', join(server.dir, 'snapshot.db')]);
		await serve('snapshot', join(server.dir, 'snapshot.db'), revision);

		controllers.launch();
		await kubectl('live', 'delete', 'deployment/billing');
		await until('delete', 'configmap/rates');
		await server.etcd.etcdctl(['compact', await server.etcd.revision(), '--physical']);
		await serve('compacted', server.etcd.member(0).dataDir, revision);
	});
	after(async () => {
		served.forEach(backup => backup.close());
		await controllers?.end('SIGKILL');
		await server?.close();
	});

	for (const [source, title] of [
		['snapshot', 'a snapshot'],
		['compacted', 'a data directory, at a moment before a compaction'],
	] as const) {
		it(`gives kubectl the same objects, tables and diff as the API server: ${title}`, async () => {
			const { objects, tables, diff } = await answersOf(source);
			assert.ok(new Set(objects.map(({ kind }) => kind)).size > 30);
			assert.deepEqual({ objects, tables, diff }, expected);
			assert.equal(tables.length, Object.keys(builtInColumns).length);
			assert.match(diff?.join() ?? '', /app:2/);
		});
	}

	it('has the names and short names of the API server', async () => {
		const rowsOf = async (source: Source, ...flags: readonly string[]) =>
			(await kubectl(source, 'api-resources', ...flags)).replaceAll(/ +/g, ' ').split('\n');
		const known = await rowsOf('snapshot');
		const missing = (await rowsOf('live', '--verbs=watch')).filter(row => !known.includes(row));
		assert.deepEqual(missing, []);
	});

	it('has deleted objects as manifests that the garbage collector does not delete again', async () => {
		const { stdout } = await quorum(['undelete', server.etcd.member(0).dataDir, '--namespace', 'shop', '--yaml']);
		await kubectl('live', 'apply', '-f', file('undeleted.yaml', stdout));
		// A copy with the old owner shows when the garbage collector has seen the new objects.
		await kubectl('live', 'create', '-f', file('copy.json', JSON.stringify(dependent).replace('rates', 'copy')));
		await until('delete', 'configmap/copy');
		await until('jsonpath={.status.replicas}=1', 'deployment/billing');
		assert.equal(await kubectl('live', 'get', 'configmap/rates', '-o', 'jsonpath={.data.tax}'), '19');
	});
});
