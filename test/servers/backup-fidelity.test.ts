import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { serveBackup } from '../../src/backup/node/serve-backup.ts';
import { startKubeApiServer } from '../support/kube-apiserver.ts';
import { runInProcess } from '../support/run-in-process.ts';

const password = 'canary-password-71c';
const serial = '7312345678901234567';

const version = (name, storage, additionalPrinterColumns = []) => ({
	name,
	served: true,
	storage,
	additionalPrinterColumns,
	schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
});

const labels = { app: 'web' };
const objects = [
	{
		apiVersion: 'apiextensions.k8s.io/v1',
		kind: 'CustomResourceDefinition',
		metadata: { name: 'databases.example.com' },
		spec: {
			group: 'example.com',
			scope: 'Namespaced',
			names: { kind: 'Database', plural: 'databases' },
			versions: [
				version('v1alpha1', false),
				version('v2beta1', false),
				version('v1', true, [{ name: 'Serial', type: 'integer', jsonPath: '.spec.serial' }]),
			],
		},
	},
	{
		apiVersion: 'v1',
		kind: 'Secret',
		metadata: { name: 'api', annotations: { 'kapp.k14s.io/original': `{"password":"${password}"}` } },
		stringData: { password },
	},
	{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' }, data: { a: '\ufeffid,name', b: '2' } },
	{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'open' } },
	{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'cordoned' }, spec: { unschedulable: true } },
	{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'old' } },
	{
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: { name: 'web', labels: { tier: 'front' } },
		spec: {
			selector: { matchLabels: labels },
			template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web:1' }] } },
		},
	},
	{
		apiVersion: 'v1',
		kind: 'Event',
		metadata: { name: 'web.1' },
		involvedObject: { kind: 'Deployment', name: 'web', namespace: 'default' },
		source: { component: 'deployment-controller' },
		...{ type: 'Normal', reason: 'Scaled', message: 'Scaled up', count: 2, lastTimestamp: '2026-01-01T00:00:00Z' },
	},
];

/** Written to etcd directly, in the versions that Kubernetes 1.25 stored: no API server of the tests has them. */
const olderObjects = {
	poddisruptionbudgets: { apiVersion: 'policy/v1beta1', kind: 'PodDisruptionBudget', spec: { minAvailable: 1 } },
	horizontalpodautoscalers: {
		apiVersion: 'autoscaling/v1',
		kind: 'HorizontalPodAutoscaler',
		spec: { maxReplicas: 7, scaleTargetRef: { kind: 'Deployment', name: 'web' } },
	},
};

describe('what a backup says about a real API server', function () {
	this.timeout(120_000);
	let server, served, program, snapshot;
	const kubeconfigs = {};

	function kubectl(source, args, input = '') {
		const env = { PATH: process.env['PATH'], HOME: server.dir, KUBECONFIG: kubeconfigs[source] };
		return new Promise(resolve => {
			const child = execFile(program, ['-n', 'default', ...args.split(' ')], { env }, (error, stdout, stderr) =>
				resolve({ failed: error !== null, stdout, stderr }),
			);
			child.stdin.end(input);
		});
	}

	async function output(source, args, input = '') {
		const { failed, stdout, stderr } = await kubectl(source, args, input);
		assert.ok(!failed, `${args}: ${stderr}`);
		return stdout;
	}

	before(async () => {
		program = (await ensureKubernetes('kubectl')).file;
		server = await startKubeApiServer();
		kubeconfigs.live = server.kubeconfig();
		await output('live', 'create -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
		await output('live', 'wait --for=jsonpath={.status.conditions[1].status}=True crd/databases.example.com');
		const database = `{"apiVersion":"example.com/v1","kind":"Database","metadata":{"name":"db"},"spec":{"serial":${serial}}}`;
		await output('live', 'create -f -', database);
		for (const change of [
			'scale deployment/web --replicas=2',
			'scale deployment/web --replicas=3',
			'label deployment/web tier-',
			'set image deployment/web web=web:2',
			'patch configmap/web -p {"data":{"b":"3"}}',
			'patch configmap/web -p {"data":{"b":"4"}}',
			'patch configmap/web --field-manager=cleaner -p {"data":{"b":null}}',
			'delete namespace/old --wait=false',
		]) {
			await output('live', change);
		}
		for (const [plural, object] of Object.entries(olderObjects)) {
			const value = JSON.stringify({ ...object, metadata: { name: 'web', namespace: 'default' } });
			await server.etcd.etcdctl(['put', `/registry/${plural}/default/web`, value]);
		}
		snapshot = join(server.dir, 'snapshot.db');
		await server.etcd.etcdctl(['snapshot', 'save', snapshot]);
		served = await serveBackup(snapshot, [], new AbortController().signal);
		kubeconfigs.backup = join(server.dir, 'backup.kubeconfig');
		writeFileSync(kubeconfigs.backup, served.kubeconfig);
	});
	after(async () => {
		served?.close();
		await server?.close();
	});

	for (const [object, expected] of [
		['deployment default/web', ['kubectl-create', 'kubectl', 'kubectl', 'unknown', 'kubectl-set']],
		['configmap default/web', ['kubectl-create', 'kubectl-patch', 'kubectl-patch', 'unknown']],
		['namespace old', ['kubectl-create', 'unknown']],
	]) {
		it(`names only writers that the API server recorded: ${object}`, async () => {
			const { stdout } = await runInProcess(['history', snapshot, ...object.split(' ')], server.dir);
			const writers = [...stdout.matchAll(/revision \d+ .*, (?:written by|writer) (.*)$/gm)].map(([, name]) => name);
			assert.deepEqual(writers, expected, stdout);
		});
	}

	it('shows no value of a Secret, also not in an annotation', async () => {
		const text = await output('backup', 'get secret/api -o yaml');
		assert.match(text, /kapp\.k14s\.io\/original: hidden/);
		assert.ok(!text.includes(password) && !text.includes(btoa(password)));
	});

	it('has hidden Secrets that the API server rejects', async () => {
		const { metadata, ...secret } = JSON.parse(await output('backup', 'get secret/api -o json'));
		for (const [command, name] of [
			['create', 'copy'],
			['apply', 'api'],
			['replace', 'api'],
		]) {
			const manifest = JSON.stringify({ ...secret, metadata: { name, annotations: metadata.annotations } });
			assert.match((await kubectl('live', `${command} -f -`, manifest)).stderr, /Invalid value: .*do not apply/);
		}
		assert.equal(await output('live', 'get secret/api -o jsonpath={.data.password}'), btoa(password));
	});

	it('does not answer for another user', async () => {
		const { stdout, stderr } = await kubectl('backup', 'auth can-i list secrets --as anyone');
		assert.equal(stdout, '');
		assert.match(stderr, /does not evaluate RBAC/);
	});

	for (const [args, expected] of [
		['get databases/db -o yaml', new RegExp(`example.com/v1\n[^]*serial: ${serial}`)],
		['get databases', new RegExp(`SERIAL\ndb +${serial}`)],
		['get configmap/web -o jsonpath={.data.a}', /^\ufeffid,name$/],
		['get events.events.k8s.io/web.1 -o yaml', /note: Scaled up/],
		['get events.events.k8s.io --field-selector regarding.name=web -o custom-columns=:.note', /Scaled up/],
		['get events --field-selector source=deployment-controller -o name', /^event\/web\.1\n$/],
		['get nodes --field-selector spec.unschedulable=false -o name', /^node\/open\n$/],
		['get nodes --field-selector spec.unschedulable!=false -o name', /^node\/cordoned\n$/],
	]) {
		it(`answers like the API server: kubectl ${args}`, async () => {
			const text = await output('backup', args);
			assert.match(text, expected);
			assert.equal(text, await output('live', args));
		});
	}

	it('has the same table in both APIs of Events', async () => {
		assert.match(await output('backup', 'get events.events.k8s.io'), /Normal +Scaled +deployment\/web +Scaled up/);
	});

	it('serves objects that are stored in an older version', async () => {
		assert.match(await output('backup', 'get pdb -o yaml'), /apiVersion: policy\/v1beta1[^]*minAvailable: 1/);
		assert.match(await output('backup', 'describe hpa'), /Max replicas: +7/);
	});

	for (const [mode, warns] of [
		[0o644, true],
		[0o600, false],
	]) {
		it(`${warns ? 'warns' : 'does not warn'} if the kubeconfig goes to a file with mode ${mode.toString(8)}`, async () => {
			const file = join(server.dir, `printed-${mode}`);
			const stdout = openSync(file, 'w');
			chmodSync(file, mode);
			const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');
			const options = { stdio: ['ignore', stdout, 'pipe'], env: { LC_ALL: 'C' } };
			const child = spawn(process.execPath, [cli, 'serve', snapshot], options);
			closeSync(stdout);
			const closed = once(child, 'close');
			const [message] = await once(child.stderr, 'data');
			child.kill();
			await closed;
			assert.match(String(message), /Press Ctrl-C/);
			assert.equal(/Other users can read/.test(String(message)), warns);
		});
	}
});
