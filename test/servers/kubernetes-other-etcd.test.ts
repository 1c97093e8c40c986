import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { diagnose, quorum, verdictOf, type JsonReport } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { etcdSetOf } from '../support/etcd-stateful-set.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { crashing, podOf } from '../support/kubernetes-objects.ts';
import { controlPlaneOf, grantOf } from '../support/quorum-kubernetes.ts';

const portOf = (url: string): number => Number(new URL(url).port);
const errorsOf = ({ verdicts }: JsonReport) =>
	verdicts.filter(
		({ check, findings = [] }) => check.startsWith('etcd/') && findings.some(({ severity }) => severity === 'error'),
	);

/** The API server, etcd and etcdctl are real. The kubelet is a double; test/cluster has real pods. */
describe('etcd pods that kubeadm did not create', function () {
	this.timeout(180_000);
	let server: KubeApiServer;
	let kubelet: KubeletDouble;
	let store: Cluster;

	before(async () => {
		server = await startKubeApiServer({ etcd: { names: ['m-0'], tls: true }, users: ['reader'] });
		kubelet = await startKubelet(server.pki);
		store = await startCluster({ size: 1, names: ['store-0'] });
		const namespaces = ['shop', 'openshift-etcd'].map(name => ({
			apiVersion: 'v1',
			kind: 'Namespace',
			metadata: { name },
		}));
		await server.createAll([...namespaces, ...controlPlaneOf('m-0', { kubeletPort: kubelet.port }).slice(0, 1)]);
	});
	after(async () => {
		await kubelet?.close();
		await store?.close();
		await server?.close();
	});

	const options = (user = 'admin') => [
		'--kubeconfig',
		server.kubeconfig({ user }),
		'--window',
		'0',
		'--timeout',
		'20s',
	];

	describe('on OpenShift', () => {
		before(async () => {
			const { pki } = server.etcd;
			const { clientUrl, binaries } = server.etcd.member(0);
			assert.ok(pki);
			const env = {
				ETCDCTL_ENDPOINTS: 'https://127.0.0.1:1,https://127.0.0.1:2',
				...{ ETCDCTL_CACERT: pki.ca.cert, ETCDCTL_CERT: pki.client.cert, ETCDCTL_KEY: pki.client.key },
			};
			const variables = Object.entries({ ...env, ETCD_ADVERTISE_CLIENT_URLS: clientUrl }).map(([name, value]) => ({
				name,
				value,
			}));
			const containers = ['etcdctl', 'etcd'].map(name => ({
				name,
				image: 'etcd',
				env: variables,
				command: ['/bin/sh', '-c', 'true'],
			}));
			const parts = {
				namespace: 'openshift-etcd',
				node: 'm-0',
				meta: { labels: { app: 'etcd' } },
				spec: { containers },
			};
			await server.create(podOf('etcd-m-0', { ...parts, container: { name: 'etcd' } }));
			kubelet.pods.set('etcd-m-0', {
				commands: { etcdctl: binaries.etcdctl, env: '/usr/bin/env' },
				env: { ...env, PATH: dirname(binaries.etcdctl) },
			});
		});

		it('runs etcdctl without the variable that has all endpoints', async () => {
			const { report } = await diagnose([...options(), '--route', 'exec']);
			assert.deepEqual(errorsOf(report), []);
			assert.equal(verdictOf(report, 'etcd/no-leader').verdict, 'passed');
		});

		for (const [name, change, reason] of [
			['exits', { env: { ETCDCTL_COMMAND_TIMEOUT: '1s' } }, /conflicting environment variable/],
			['is missing', { commands: {} }, /executable file not found/],
		] as const) {
			it(`knows nothing of the member if etcdctl ${name}`, async () => {
				const pod = kubelet.pods.get('etcd-m-0');
				kubelet.pods.set('etcd-m-0', { ...pod, ...change, env: { ...pod?.env, ...('env' in change && change.env) } });
				const { report } = await diagnose([...options(), '--route', 'exec']);
				assert.deepEqual(errorsOf(report), []);
				assert.match(verdictOf(report, 'etcd/read-fails').reason ?? '', reason);
			});
		}
	});

	describe('in a StatefulSet', () => {
		before(async () => {
			const { set, pod } = etcdSetOf('store', { replicas: 1 });
			await server.createAll([
				set,
				pod(0, { node: 'm-0' }),
				...grantOf('reader', [{ apiGroups: [''], resources: ['pods'], verbs: ['list'] }]),
			]);
			kubelet.pods.set('store-0', { ports: { 2379: portOf(store.member(0).clientUrl) } });
			kubelet.ran.length = 0;
		});

		it('queries it through a port-forward, and runs nothing in its pod', async () => {
			const { report, code } = await diagnose([...options(), '-n', 'shop', '-l', 'app.kubernetes.io/name=etcd']);
			assert.match(report.summary ?? '', /its only etcd member is healthy/);
			assert.deepEqual([code, kubelet.ran], [0, []]);
		});

		it('names the missing permission', async () => {
			const { report, code } = await diagnose([...options('reader'), '--namespace', 'shop']);
			assert.match(report.missingRole ?? '', /pods\/portforward/);
			assert.equal(code, 2);
		});

		for (const [args, error] of [
			[['-n', 'default'], /No StatefulSet with etcd found in namespace default/],
			[['-l', 'app=other'], /No StatefulSet with etcd matches. These exist: `--namespace shop --statefulset store`/],
			[['-l', 'a in ('], /label selector is not valid/],
			[['-n', 'shop', '--read-secrets'], /gets no certificate and no root password from a Secret/],
			[['--read-secrets'], /--read-secrets requires --namespace/],
		] as const) {
			it(`refuses ${args.join(' ')}`, async () => {
				const { code, stderr } = await quorum(['diagnose', ...options(), ...args]);
				assert.match(stderr, error);
				assert.equal(code, 2);
			});
		}

		it('explains the log of a container that etcd has ended', async () => {
			const { stderr: log } = spawnSync(store.member(0).binaries.etcd, ['--no-such-flag'], { encoding: 'utf8' });
			const { set, pod } = etcdSetOf('broken', { replicas: 1 });
			await server.createAll([set, pod(0, { node: 'm-0', running: crashing(), states: { Ready: 'False' } })]);
			kubelet.pods.set('broken-0', { log });
			const { report, code } = await diagnose([...options(), '--statefulset', 'broken']);
			await server.request('DELETE', '/apis/apps/v1/namespaces/shop/statefulsets/broken');
			await server.request('DELETE', '/api/v1/namespaces/shop/pods/broken-0?gracePeriodSeconds=0');
			assert.match(report.summary ?? '', /^The etcd of shop\/broken is down because broken-0 .*no-such-flag/);
			assert.match(report.causes[0]?.steps[0]?.commands?.[0] ?? '', /--namespace=shop edit statefulset broken$/);
			assert.equal(code, 1);
		});

		it('reports a member that hangs', async () => {
			store.member(0).pause();
			const { report } = await diagnose([...options(), '-n', 'shop', '--timeout', '3s']).finally(() =>
				store.member(0).resume(),
			);
			assert.match(report.summary ?? '', /(?:^|because )store-0 is not responding/);
			const [log = '', restart = ''] = report.causes[0]?.steps.flatMap(({ commands = [] }) => commands) ?? [];
			assert.match(log, /^kubectl .*--namespace=shop logs store-0/);
			assert.match(restart, /^kubectl .*--namespace=shop delete pod store-0$/);
		});

		it('says that a member is back that returns in the window @release', async () => {
			const member = store.member(0);
			await member.kill();
			const [{ report }] = await Promise.all([
				diagnose(['--kubeconfig', server.kubeconfig(), '-n', 'shop', '--window', '12s']),
				setTimeout(7000).then(() => member.launch()),
			]);
			assert.match(report.summary ?? '', /store-0 was down and is back/);
		});

		it('signs in with a password', async () => {
			for (const args of ['user add root:hunter2-pw', 'user grant-role root root', 'auth enable']) {
				await store.etcdctl(args.split(' '));
			}
			const denied = await diagnose([...options(), '-n', 'shop']);
			assert.equal(verdictOf(denied.report, 'etcd/authentication-required').verdict, 'failed');
			const { report } = await diagnose([...options(), '-n', 'shop', '--user', 'root:hunter2-pw']);
			assert.match(report.summary ?? '', /its only etcd member is healthy/);
		});
	});
});
