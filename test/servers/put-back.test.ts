import assert from 'node:assert/strict';
import { existsSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import kubeadmRoles from '../../src/kubernetes/analysis/roles/kubeadm-roles.json' with { type: 'json' };
import { quorum } from '../support/command-line.ts';
import { startKubeApiServer } from '../support/kube-apiserver.ts';
import { nodeOf } from '../support/kubernetes-objects.ts';
import { emptyState } from '../support/own-state.ts';
import { playKubelet } from '../support/played-kubelet.ts';
import { ServerProcess } from '../support/server-process.ts';

const secret = 'plain words of a passphrase';
const shop = '/api/v1/namespaces/shop';
const deployments = '/apis/apps/v1/namespaces/shop/deployments';
const rbac = '/apis/rbac.authorization.k8s.io/v1';
const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');
const answerOnce = join(import.meta.dirname, '..', 'drills', 'answer-once.ts');

describe('What changed, with a real API server and its controllers, and a double of the kubelet', function () {
	this.timeout(240_000);
	let server, controllers, kubelet, flags, state;
	const approval = ['--unlock', '--yes', '--cluster=test'];

	const read = async (path: string) => JSON.parse((await server.request('GET', path)).body);
	const patch = (path: string, body: object) => server.request('PATCH', path, body);
	const type = async (...args: string[]) => {
		const { code, stdout, stderr } = await quorum(args, { XDG_STATE_HOME: state });
		return { code, text: (stdout + stderr).replace(/\s+/g, ' ') };
	};
	const fixAndApprove = () => {
		const command = [`XDG_STATE_HOME=${state}`, process.execPath, cli, 'fix', ...flags, ...approval].join(' ');
		return run(process.execPath, [answerOnce, command]);
	};

	async function until(look: () => Promise<unknown>): Promise<void> {
		for (let attempt = 0; attempt < 150; attempt++, await setTimeout(200)) if (await look()) return;
		assert.fail(`Never true: ${look}`);
	}
	const awaitPods = (count: number) =>
		until(async () => ((await read(`${deployments}/web`)).status.availableReplicas ?? 0) === count);
	const awaitCause = (pattern: RegExp) => until(async () => pattern.test((await type('diagnose', ...flags)).text));

	before(async () => {
		server = await startKubeApiServer({ admitsAccounts: true });
		const file = server.kubeconfig({ name: 'test' });
		flags = [`--kubeconfig=${file}`, '--window=0'];
		controllers = new ServerProcess('controllers', (await ensureKubernetes('kube-controller-manager')).file, [
			...[`--kubeconfig=${file}`, '--leader-elect=false', '--secure-port=0'],
			'--controllers=deployment,replicaset,endpointslice,garbagecollector,resourcequota',
		]);
		controllers.launch();
		await server.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
		await server.request('POST', `${shop}/serviceaccounts`, { metadata: { name: 'default' } });
		await server.create({ ...nodeOf('w-1'), metadata: { name: 'w-1' } });
		await patch('/api/v1/nodes/w-1', { spec: { taints: null } });
		const nodeInfo = { kubeletVersion: (await read('/version')).gitVersion };
		await patch('/api/v1/nodes/w-1/status', { status: { nodeInfo } });
		kubelet = playKubelet(server, 'shop');
	});
	after(async () => {
		await kubelet?.stop();
		await controllers?.end('SIGKILL');
		await server?.close();
	});

	const templateOf = (tag: string) => ({
		metadata: { labels: { app: 'web' } },
		spec: {
			nodeName: 'w-1',
			terminationGracePeriodSeconds: 0,
			containers: [{ name: 'app', image: `registry.example/app:${tag}`, env: [{ name: 'GREETING', value: secret }] }],
		},
	});

	beforeEach(async () => {
		state = emptyState();
		const spec = {
			selector: { matchLabels: { app: 'web' } },
			strategy: { type: 'Recreate' },
			template: templateOf('1'),
		};
		await server.request('POST', deployments, { metadata: { name: 'web' }, spec });
		await awaitPods(1);
	});
	afterEach(async () => {
		await Promise.all([deployments, `${shop}/resourcequotas`].map(path => server.request('DELETE', path)));
		await until(async () => (await read(`${shop}/pods`)).items.length === 0);
	});

	const breakImage = async () => {
		await patch(`${deployments}/web?fieldManager=kubectl-edit`, { spec: { template: templateOf('missing') } });
		await awaitPods(0);
	};
	const changedImage = /kubectl-edit: Deployment shop\/web, containers\[app\]\.image \S+app:1 → \S+app:missing/;

	it('keeps a state by default, and none with --keep-runs 0', async () => {
		assert.equal((await type('diagnose', ...flags, '--keep-runs=0')).code, 0);
		assert.equal(existsSync(state), false);
		assert.equal((await type('diagnose', ...flags)).code, 0);
		assert.equal(globSync(join(state, 'quorum', 'states', '*', '*.json')).length, 1);
	});

	it('shows the last rollout without an earlier state', async () => {
		await breakImage();
		await awaitCause(changedImage);
	});

	it('takes a snapshot of etcd as the earlier state', async () => {
		const snapshot = join(server.dir, 'nightly.db');
		await server.request('POST', `${shop}/services`, { metadata: { name: 'old' }, spec: { ports: [{ port: 80 }] } });
		await server.etcd.etcdctl(['snapshot', 'save', snapshot]);
		assert.match(
			(await type('diagnose', ...flags, '--baseline', snapshot)).text,
			/Nothing that Quorum compares has changed/,
		);
		await server.request('DELETE', `${shop}/services/old`);
		await breakImage();
		await awaitCause(/cannot be pulled|not found/);
		const { text } = await type('diagnose', ...flags, '--baseline', snapshot);
		assert.match(text, changedImage);
		assert.match(text, /Service shop\/old was deleted/);
	});

	it('puts a field back only if a person approves the guess, and undoes that', async () => {
		const readContainer = async () => (await read(`${deployments}/web`)).spec.template.spec.containers[0];
		await type('diagnose', ...flags);
		await breakImage();
		await awaitCause(/To try putting a change back, run: quorum fix/);
		assert.match((await type('fix', ...flags, ...approval)).text, /It is only a guess/);
		assert.match((await readContainer()).image, /missing/);
		const printed = await fixAndApprove();
		const { image, env } = await readContainer();
		assert.deepEqual([image, env[0].value], ['registry.example/app:1', secret], printed);
		assert.match(printed, /This is a guess[^]*No cause is left/);
		assert.ok(!printed.includes(secret));
		await type('plan', 'undo', /quorum plan undo (\S+)/.exec(printed)[1], ...approval);
		assert.match((await readContainer()).image, /missing/);
	});

	it('deletes a new quota, not in a dry run, and creates it again on undo', async () => {
		const quota = `${shop}/resourcequotas/none`;
		await type('diagnose', ...flags);
		await server.request('POST', `${shop}/resourcequotas`, {
			metadata: { name: 'none' },
			spec: { hard: { pods: '0' } },
		});
		await until(async () => (await read(quota)).status.hard);
		await server.request('DELETE', `${shop}/pods`);
		await awaitCause(/ResourceQuota shop\/none was created/);
		assert.match((await type('fix', ...flags, '--dry-run')).text, /Delete ResourceQuota shop\/none/);
		await read(quota);
		const printed = await fixAndApprove();
		assert.match(printed, /on purpose[^]*No cause is left/);
		await assert.rejects(read(quota), /404/);
		await type('plan', 'undo', /quorum plan undo (\S+)/.exec(printed)[1], ...approval);
		assert.deepEqual((await read(quota)).spec, { hard: { pods: '0' } });
	});

	it('creates a missing binding of kubeadm', async () => {
		const missing = 'kubeadm:node-autoapprove-certificate-rotation';
		for (const { kind, namespace, name, role, ...content } of kubeadmRoles.filter(({ name }) => name !== missing)) {
			const roleRef = role && { kind: kind.replace('Binding', ''), name: role };
			const path = `${rbac}${namespace ? `/namespaces/${namespace}` : ''}/${kind.toLowerCase()}s`;
			await server.request('POST', path, { metadata: { name }, roleRef, ...content });
		}
		assert.match((await type('diagnose', ...flags)).text, /^Kubelets cannot renew their certificates because/);
		const { code, text } = await type('fix', ...flags, ...approval);
		assert.equal(code, 0, text);
		assert.equal((await read(`${rbac}/clusterrolebindings/${missing}`)).subjects[0].name, 'system:nodes');
	});
});
