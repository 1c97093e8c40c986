import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { explain } from '../../src/engine/explain.ts';
import { findRoleRepair } from '../../src/kubernetes/analysis/roles/role-repair.ts';
import { listSystemBindings, listSystemRules } from '../../src/kubernetes/analysis/roles/system-roles.ts';
import { findChanges } from '../../src/model/changes/find-changes.ts';
import type { SshHost } from '../../src/net/ssh/ssh-host.ts';
import type { ChangeTarget } from '../../src/operations/changes/request.ts';
import type { Step } from '../../src/operations/plan.ts';
import { diagnoseTarget } from '../../src/operations/run/changes/diagnose-target.ts';
import { prepareObjectChanges } from '../../src/operations/run/changes/prepare-objects.ts';
import { executeStep } from '../../src/operations/run/execute-step.ts';
import { objectExecutor } from '../../src/operations/run/kubernetes/object-executor.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { nodeOf } from '../support/kubernetes-objects.ts';
import { yesHost } from '../support/plans.ts';
import { playKubelet } from '../support/played-kubelet.ts';
import { runInProcess } from '../support/run-in-process.ts';
import { ServerProcess } from '../support/server-process.ts';
import { startSshHosts } from '../support/ssh-hosts.ts';

const secret = 'plain words of a passphrase';
const rbac = '/apis/rbac.authorization.k8s.io/v1';
const deployments = '/apis/apps/v1/namespaces/shop/deployments';
const services = '/api/v1/namespaces/shop/services';

describe('Changes to objects, with a real API server and its controllers, and a double of the kubelet', function () {
	this.timeout(120_000);
	const { signal } = new AbortController();
	let server: KubeApiServer;
	let controllers: ServerProcess;
	let kubelet: ReturnType<typeof playKubelet>;
	let target: ChangeTarget;
	let kubectlFolder: string;
	const { env } = process;

	before(async () => {
		server = await startKubeApiServer({ users: ['guest'], admitsAccounts: true });
		process.env = { ...env, XDG_STATE_HOME: server.dir };
		const file = server.kubeconfig();
		target = { name: 'test', isProduction: false, through: { file } };
		kubectlFolder = dirname((await ensureKubernetes('kubectl')).file);
		controllers = new ServerProcess(
			'kube-controller-manager',
			(await ensureKubernetes('kube-controller-manager')).file,
			[
				...[`--kubeconfig=${file}`, '--leader-elect=false', '--secure-port=0'],
				'--controllers=deployment,replicaset,daemonset,endpointslice,garbagecollector',
			],
		);
		controllers.launch();
		await server.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
		await server.request('POST', '/api/v1/namespaces/shop/serviceaccounts', { metadata: { name: 'default' } });
		for (const name of ['w-1', 'w-2']) {
			await server.create({ ...nodeOf(name), metadata: { name } });
			await server.request('PATCH', `/api/v1/nodes/${name}`, { spec: { taints: null } });
		}
		kubelet = playKubelet(server, 'shop');
	});
	after(async () => {
		process.env = env;
		await kubelet?.stop();
		await controllers?.end('SIGKILL');
		await server?.close();
	});

	const read = async (path: string) => JSON.parse((await server.request('GET', path)).body);
	const patch = (path: string, body: object) => server.request('PATCH', path, body);
	const shell = (command: string) => run('sh', ['-c', `PATH=${kubectlFolder}:$PATH; ${command}`]);

	async function until<T>(look: () => Promise<T | undefined | false>): Promise<T> {
		for (let attempt = 0; attempt < 100; attempt++) {
			const seen = await look();
			if (seen) return seen;
			await setTimeout(200);
		}
		return assert.fail(`Never true: ${look}`);
	}

	function templateOf(name: string, container: object = {}, pod: object = { nodeName: 'w-1' }) {
		const main = {
			name: 'app',
			image: 'registry.example/app:1',
			env: [{ name: 'GREETING', value: secret }],
			ports: [{ containerPort: 8080 }],
			readinessProbe: { httpGet: { path: '/', port: 8080 } },
			...container,
		};
		return {
			metadata: { labels: { app: name } },
			spec: { terminationGracePeriodSeconds: 0, containers: [main], ...pod },
		};
	}

	async function deploy(name: string, container: object = {}): Promise<string> {
		const spec = { selector: { matchLabels: { app: name } }, template: templateOf(name, container) };
		await server.request('POST', deployments, { metadata: { name, annotations: { note: secret } }, spec });
		await until(async () => (await read(`${deployments}/${name}`)).status.replicas === 1);
		return `${deployments}/${name}`;
	}

	async function deployAndBreak(name: string, container: object): Promise<string> {
		const path = await deploy(name);
		await until(async () => (await read(path)).status.availableReplicas === 1);
		await patch(path, { spec: { template: templateOf(name, container) } });
		await until(async () => (await read(path)).status.replicas === 2);
		return path;
	}

	async function propose(name: string) {
		return until(async () => {
			const diagnosed = await diagnoseTarget(target, signal);
			const cause = explain(diagnosed.report).causes.find(({ steps }) =>
				findChanges(steps).some(change => 'object' in change && change.object.name === name),
			);
			const changes = findChanges(cause?.steps ?? []).filter(change => 'object' in change);
			const prepare = () => prepareObjectChanges(changes, { planId: 'test', target, run: diagnosed, signal });
			return cause && { cause, prepare };
		});
	}

	/** Through JSON, as a journal keeps it. */
	async function execute(step: Step | undefined, hosts: readonly SshHost[] = []) {
		const stored = JSON.parse(JSON.stringify(step));
		return executeStep(stored, 'open', { object: objectExecutor(hosts, {}) }, yesHost(), () => undefined);
	}

	async function complete(step: Step | undefined, hosts: readonly SshHost[] = []) {
		const { outcome, reported } = await execute(step, hosts);
		assert.equal(outcome, 'done', reported);
	}

	const putBackOf = (step: Step | undefined): Step => ({
		id: 'back',
		canRepeat: true,
		...(step?.putBack ?? assert.fail()),
	});

	describe('of a workload', () => {
		afterEach(async () => {
			await server.request('DELETE', deployments);
			await server.request('DELETE', '/apis/apps/v1/namespaces/shop/daemonsets');
		});

		it('rolls back a wrong image although the status changes, and undoes that', async () => {
			const path = await deployAndBreak('web', { image: 'registry.example/app:missing' });
			const broken = (await read(path)).spec;
			const { cause, prepare } = await propose('web');
			assert.equal(cause.cause, 'kubernetes/image-pull-fails');
			assert.deepEqual(cause.evidence.slice(0, 2), [
				'Revision 2 of Deployment shop/web changed the image from registry.example/app:1 to registry.example/app:missing.',
				'The pods of revision 1 are still running and ready.',
			]);
			const prepared = await prepare();
			assert.deepEqual((await read(path)).spec, broken);
			assert.ok(!JSON.stringify([prepared, cause]).includes(secret));
			assert.match(prepared.diffs[0]?.after ?? '', /image: registry.example\/app:1\n/);
			const [step] = prepared.trials[0]?.steps ?? [];
			await patch(`${path}/status`, { status: { collisionCount: 1 } });
			await complete(step);
			const { spec, status } = await read(path);
			assert.deepEqual([status.replicas, status.availableReplicas], [1, 1]);
			assert.deepEqual(spec.template.spec.containers[0].env, [{ name: 'GREETING', value: secret }]);
			assert.equal(spec.template.spec.containers[0].image, 'registry.example/app:1');
			await complete(putBackOf(step));
			await complete(putBackOf(step));
			assert.deepEqual((await read(path)).spec, broken);
		});

		it('rolls back the value of a variable without showing it', async () => {
			const path = await deployAndBreak('cart', { env: [{ name: 'CRASH', value: `other ${secret}` }] });
			const { cause, prepare } = await propose('cart');
			assert.equal(cause.cause, 'kubernetes/container-fails');
			const prepared = await prepare();
			assert.match(prepared.notes.join(' '), /can be secrets: spec.containers\[0\].env\[0\].value/);
			assert.ok(!JSON.stringify([prepared, cause]).includes(secret));
			await shell(cause.steps[0]?.commands?.join(' && ') ?? '');
			assert.equal((await read(path)).spec.template.spec.containers[0].env[0].name, 'GREETING');
		});

		it('leaves a workload alone that someone has changed, given to a manager, or replaced', async () => {
			const path = await deployAndBreak('mail', { image: 'registry.example/app:missing' });
			const { prepare } = await propose('mail');
			const [step] = (await prepare()).trials[0]?.steps ?? [];
			const release = (name: string | null) =>
				patch(path, { metadata: { annotations: { 'meta.helm.sh/release-name': name } } });
			await release('shop');
			await assert.rejects(prepare(), /managed by Helm \(release shop\)/);
			assert.match((await execute(step)).reported ?? '', /managed by Helm/);
			await release(null);
			await patch(path, { spec: { template: templateOf('mail', { image: 'registry.example/app:3' }) } });
			for (const each of [step, putBackOf(step)]) {
				assert.match((await execute(each)).reported ?? '', /Deployment shop\/mail was changed meanwhile/);
			}
			assert.equal((await read(path)).spec.template.spec.containers[0].image, 'registry.example/app:3');
			await server.request('DELETE', path);
			await deploy('mail');
			assert.match((await execute(step)).reported ?? '', /deleted or replaced meanwhile/);
		});

		it('is rolled back by quorum fix, and restored by the command that this prints', async () => {
			const path = await deployAndBreak('news', { image: 'registry.example/app:missing' });
			await propose('news');
			const readImage = async () => (await read(path)).spec.template.spec.containers[0].image;
			const flags = [`--kubeconfig=${server.kubeconfig({ name: 'test' })}`, '--window=0'];
			const approval = ['--unlock', '--yes', '--cluster=test'];
			const quorum = async (...args: string[]) => {
				const { stdout, stderr } = await runInProcess(args, server.dir);
				return stdout + stderr;
			};
			assert.match(await quorum('fix', ...flags, '--dry-run'), /Roll back Deployment shop\/news to revision 1/);
			assert.match(await readImage(), /missing/);
			const printed = await quorum('fix', ...flags, ...approval);
			assert.equal(await readImage(), 'registry.example/app:1', printed);
			assert.ok(!printed.includes(secret));
			const [, id = ''] = /quorum plan undo (\S+)/.exec(printed) ?? assert.fail(printed);
			const undone = await quorum('plan', 'undo', id, ...approval);
			assert.match(await readImage(), /missing/, undone);
		});

		it('rolls back a DaemonSet', async () => {
			const path = '/apis/apps/v1/namespaces/shop/daemonsets/agent';
			const spec = { selector: { matchLabels: { app: 'agent' } }, template: templateOf('agent', {}, {}) };
			await server.request('POST', dirname(path), { metadata: { name: 'agent' }, spec });
			await until(async () => (await read(path)).status.numberAvailable === 2);
			const working = (await read(path)).spec;
			await patch(path, { spec: { template: templateOf('agent', { image: 'registry.example/app:missing' }, {}) } });
			const [step] = (await (await propose('agent')).prepare()).trials[0]?.steps ?? [];
			await complete(step);
			const { spec: after, status } = await read(path);
			assert.deepEqual([after, status.numberAvailable], [working, 2]);
			await complete(putBackOf(step));
			assert.match((await read(path)).spec.template.spec.containers[0].image, /missing/);
		});

		it('gives a probe the declared port, and waits for the pod', async () => {
			const path = await deploy('search', { readinessProbe: { httpGet: { path: '/', port: 8081 } } });
			const { cause, prepare } = await propose('search');
			const [step] = (await prepare()).trials[0]?.steps ?? [];
			assert.equal(step?.title, 'In Deployment shop/search, change readinessProbe.httpGet.port from 8081 to 8080');
			assert.equal(cause.cause, 'kubernetes/probe-does-not-pass');
			await complete(step);
			assert.equal((await read(path)).status.availableReplicas, 1);
		});

		for (const [name, wrong] of [
			['prices', { selector: { app: 'prcies' } }],
			['orders', { ports: [{ port: 80, targetPort: 9080 }] }],
		] as const) {
			it(`corrects the ${Object.keys(wrong)} of a Service, and waits for its endpoints`, async () => {
				await deploy(name);
				const path = `${services}/${name}`;
				const spec = { selector: { app: name }, ports: [{ port: 80, targetPort: 8080 }], ...wrong };
				await server.request('POST', services, { metadata: { name }, spec });
				const broken = (await read(path)).spec;
				const [step] = (await (await propose(name)).prepare()).trials[0]?.steps ?? [];
				await complete(step);
				const slices = `/apis/discovery.k8s.io/v1/endpointslices?labelSelector=kubernetes.io/service-name=${name}`;
				assert.ok(
					(await read(slices)).items.some(({ ports, endpoints }) => ports?.[0].port === 8080 && endpoints?.[0]),
				);
				const fixed = (await read(path)).spec;
				await complete(putBackOf(step));
				assert.deepEqual((await read(path)).spec, broken);
				await shell(step?.command ?? '');
				assert.deepEqual((await read(path)).spec, fixed);
				await server.request('DELETE', path);
			});
		}
	});

	describe('of an add-on of kubeadm', () => {
		const system = '/api/v1/namespaces/kube-system';
		const coreDns = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';
		const account = `${system}/serviceaccounts/coredns`;
		let ownKubelet: ReturnType<typeof playKubelet>;

		before(async () => {
			const ClusterConfiguration = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
			const config = { metadata: { name: 'kubeadm-config' }, data: { ClusterConfiguration } };
			await server.request('POST', `${system}/configmaps`, config);
			const selector = { app: 'coredns' };
			const template = templateOf('coredns', {}, { nodeName: 'w-1', serviceAccountName: 'coredns' });
			const spec = { selector: { matchLabels: selector }, template };
			await server.request('POST', dirname(coreDns), { metadata: { name: 'coredns' }, spec });
			const service = { metadata: { name: 'kube-dns' }, spec: { selector, ports: [{ port: 53, targetPort: 8080 }] } };
			await server.request('POST', `${system}/services`, service);
			ownKubelet = playKubelet(server, 'kube-system');
		});
		after(async () => {
			await ownKubelet?.stop();
			await server.request('DELETE', coreDns);
		});

		it('creates its account, makes its controller try again, and takes both back', async () => {
			const prepared = await (await propose('coredns')).prepare();
			const steps = prepared.trials[0]?.steps ?? [];
			assert.deepEqual(
				steps.map(({ title }) => title),
				[
					'Create ServiceAccount kube-system/coredns as kubeadm does',
					'Annotate Deployment kube-system/coredns, so that its controller tries again now',
				],
			);
			assert.deepEqual(prepared.notes, []);
			const isRetried = async () => 'retried-at' in (await read(coreDns)).metadata.annotations;
			for (const step of steps) await complete(step);
			await until(async () => (await read(coreDns)).status.availableReplicas === 1);
			assert.equal(await isRetried(), true);
			for (const step of steps.toReversed()) await complete(putBackOf(step));
			await assert.rejects(read(account), /404/);
			assert.equal(await isRetried(), false);
			for (const step of steps) await shell(step.command);
			assert.equal(await isRetried(), true);
			assert.match((await execute(putBackOf(steps[0]))).reported ?? '', /changed meanwhile/);
			await read(account);
		});

		it('scales it up again, and waits for its pods', async () => {
			await patch(coreDns, { spec: { replicas: 0 } });
			const [step] = (await (await propose('coredns')).prepare()).trials[0]?.steps ?? [];
			await complete(step);
			assert.equal((await read(coreDns)).status.availableReplicas, 2);
			await complete(putBackOf(step));
			assert.equal((await read(coreDns)).spec.replicas, 0);
		});
	});

	describe('of a system role', () => {
		const name = 'system:controller:replicaset-controller';
		const request = {
			user: 'system:serviceaccount:kube-system:replicaset-controller',
			verb: 'create',
			resource: 'pods',
		};
		const [role, binding] = [`${rbac}/clusterroles/${name}`, `${rbac}/clusterrolebindings/${name}`];

		async function isAllowed(): Promise<boolean> {
			const { user, ...resourceAttributes } = request;
			const review = { spec: { user, resourceAttributes } };
			const { body } = await server.request('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', review);
			return JSON.parse(body).status.allowed;
		}

		async function prepare(through: ChangeTarget = target, hosts: readonly object[] = []) {
			const diagnosed = await diagnoseTarget(target, signal);
			const facts = { ...diagnosed.collected.facts, hosts: hosts as never };
			const { changes } = findRoleRepair(request, facts) ?? assert.fail('No repair.');
			const withHosts = { ...diagnosed, collected: { ...diagnosed.collected, facts } };
			return prepareObjectChanges(changes, { planId: 'test', target: through, run: withHosts, signal });
		}

		async function grant(user: string, verbs: readonly string[]): Promise<void> {
			const metadata = { name: user };
			await server.request('POST', `${rbac}/clusterroles`, {
				metadata,
				rules: [{ verbs, apiGroups: ['*'], resources: ['*'] }],
			});
			const [roleRef, subjects] = [{ kind: 'ClusterRole', name: user }, [{ kind: 'User', name: user }]];
			await server.request('POST', `${rbac}/clusterrolebindings`, { metadata, roleRef, subjects });
		}

		it('knows the rules of this API server', async () => {
			const minor = Number((await read('/version')).minor);
			const bindings = listSystemBindings(minor).filter(({ origin }) => origin === 'kubernetes');
			assert.ok(bindings.length > 30);
			const sorted = (rules: readonly object[]) => rules.map(rule => JSON.stringify(rule)).sort();
			for (const each of bindings) {
				const { rules } = await read(`${rbac}/clusterroles/${each.role}`);
				assert.deepEqual(sorted(listSystemRules(each.role, minor)), sorted(rules), each.role);
			}
		});

		it('adds the missing rules and the subject, and takes them away again', async () => {
			const readOnly = [{ verbs: ['list', 'watch'], apiGroups: [''], resources: ['pods'] }];
			const stranger = [{ kind: 'ServiceAccount', name: 'replicaset-controllre', namespace: 'kube-system' }];
			await patch(role, { rules: readOnly });
			await patch(binding, { subjects: stranger });
			const steps = (await prepare()).trials[0]?.steps ?? [];
			for (const step of steps) await complete(step);
			await until(isAllowed);
			const repaired = [(await read(role)).rules, (await read(binding)).subjects];
			for (const step of steps.toReversed()) await complete(putBackOf(step));
			assert.deepEqual([(await read(role)).rules, (await read(binding)).subjects], [readOnly, stranger]);
			for (const step of steps) await shell(step.command);
			assert.deepEqual([(await read(role)).rules, (await read(binding)).subjects], repaired);
		});

		it('creates a role and a binding, and deletes only what it has created', async () => {
			await Promise.all([role, binding].map(path => server.request('DELETE', path)));
			const steps = (await prepare()).trials[0]?.steps ?? [];
			for (const step of steps) await complete(step);
			await until(isAllowed);
			const created = [(await read(role)).rules, (await read(binding)).subjects];
			for (const step of steps.toReversed()) await complete(putBackOf(step));
			await assert.rejects(read(role), /404/);
			await assert.rejects(read(binding), /404/);
			for (const step of steps) await shell(step.command);
			assert.deepEqual([(await read(role)).rules, (await read(binding)).subjects], created);
			for (const step of steps) {
				assert.equal((await execute(step)).stoppedBeforeAction, true);
				assert.match((await execute(putBackOf(step))).reported ?? '', /changed meanwhile/);
			}
			await until(isAllowed);
		});

		it('stops at the dry run of a user who may not grant the rules', async () => {
			await patch(role, { rules: null });
			await grant('guest', ['get']);
			const through = { file: server.kubeconfig({ user: 'guest' }) };
			await assert.rejects(prepare({ ...target, through }), /cannot patch resource "clusterroles"/);
			await complete((await prepare()).trials[0]?.steps[0]);
			await until(isAllowed);
		});

		it('goes through a node over SSH, with the kubeconfig that is there', async () => {
			const hosts = await startSshHosts({ names: ['cp-1'], programs: {} });
			try {
				const admin = await server.pki.issue('admin', { usages: ['clientAuth'], commonName: 'node-admin' });
				await grant('node-admin', ['*']);
				const files = {
					'certificate-authority': server.pki.ca.cert,
					'client-certificate': admin.cert,
					'client-key': admin.key,
				};
				const lines = Object.entries(files).map(
					([field, path]) => `    ${field}-data: ${readFileSync(path, 'base64')}\n`,
				);
				await hosts.run('cp-1', 'cat >/root/admin.conf', lines.join(''));
				await server.request('DELETE', binding);
				const ssh = { name: 'cp-1', destination: 'cp-1', configFile: hosts.configFile, sudo: false };
				const state = { kubeconfigs: [{ path: '/root/admin.conf', server: server.url }], certificates: [] };
				const overSsh: ChangeTarget = { name: '', isProduction: false, nodes: { kind: 'ssh', hosts: [{ ssh }] } };
				const prepared = await prepare(overSsh, [{ name: 'cp-1', destination: 'cp-1', state }]);
				const [step] = prepared.trials[0]?.steps ?? [];
				await complete(step, prepared.hosts);
				await until(isAllowed);
				await complete(putBackOf(step), prepared.hosts);
				await assert.rejects(read(binding), /404/);
			} finally {
				await hosts.close();
			}
		});
	});
});
