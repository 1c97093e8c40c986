import assert from 'node:assert/strict';
import { explainCopied } from '../../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { findingsOf, type Report } from '../../../../src/engine/report.ts';
import { now } from '../../../support/facts.ts';

const explained = (...lines: readonly string[]): Promise<Report> =>
	explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });

async function causesOf(...lines: readonly string[]): Promise<string[]> {
	return explain(await explained(...lines)).causes.map(({ because, action }) => `${because}: ${action}`);
}

const nodes = ['NAME   STATUS     ROLES           AGE   VERSION', 'cp-1   Ready      control-plane   9d    v1.36.3'];
const pods = [
	'NAMESPACE     NAME        READY   STATUS             RESTARTS      AGE',
	'kube-system   etcd-cp-1   1/1     Running            7 (2d ago)    9d',
	'shop          backup-1    0/1     Completed          0             3h',
];

describe('a pasted table of kubectl', () => {
	it('has no findings if all rows are healthy', async () => {
		for (const lines of [nodes, pods, ['$ kubectl get nodes', ...nodes, '', '$ kubectl get pods -A', ...pods]]) {
			const report = await explained(...lines);
			assert.deepEqual(
				[findingsOf(report).filter(({ severity }) => severity !== 'info'), report.isUnexplained],
				[[], undefined],
			);
		}
	});

	it('names each row that is not, and the next command', async () => {
		const causes = await causesOf(
			...nodes,
			'w-1    NotReady   <none>          9d    v1.36.3',
			'w-2    NotReady   <none>          9d    v1.36.3',
			...pods,
			'shop          web-1       0/1     CrashLoopBackOff   6 (1m ago)    9m',
			'shop          web-2       1/2     Running            0             9m',
			'shop          web-3       1/1     Running            41 (9s ago)   3h',
			'shop          new-1       0/1     Pending            0             2s',
		);
		const [ofNodes = '', ofPods = '', ...more] = causes;
		assert.match(ofNodes, /2 nodes are not ready.*: w-1, w-2.*kubectl describe node\/w-1/s);
		assert.match(ofPods, /3 pods.*shop\/web-1 \(0\/1 CrashLoopBackOff\), shop\/web-2 .*web-3 .*41 \(9s ago\)/);
		assert.match(ofPods, /kubectl --namespace=shop logs pod\/web-1 --previous/);
		assert.deepEqual(more, []);
	});

	it('is no all-clear while an output that can show a fault was not read', async () => {
		const unread = async (...lines: readonly string[]) =>
			(await explained('$ kubectl get nodes', ...nodes, ...lines)).uncheckedFiles?.[0];
		const certificates = ['$ kubectl get certificates', 'NAME   READY   SECRET    AGE', 'api    True    api-tls   3d'];
		const custom = [
			'$ kubectl get pods -o custom-columns=POD:.metadata.name,IS:.status.phase',
			'POD    IS',
			'db-0   Failed',
		];
		const unknownRow = [
			'$ kubectl get pods -A',
			...pods,
			'shop          web-1       ?       Strange            0             3h',
		];
		assert.match(
			(await unread(...certificates, 'web    False   web-tls   3d')) ?? '',
			/^paste:5: this output was not read/,
		);
		assert.match((await unread('', 'NAME   SYNC STATUS', 'shop   OutOfSync')) ?? '', /^paste:5: /);
		assert.match((await unread(...custom)) ?? '', /^paste:5: /);
		assert.match((await unread('$ kubectl get pod db-0 -o jsonpath={.status.phase}', 'Failed')) ?? '', /^paste:5: /);
		assert.match((await unread(...unknownRow)) ?? '', /^paste:8: /);
		for (const lines of [
			certificates,
			['$ kubectl get crd', 'NAME                 CREATED AT', 'widgets.example.com  2026-01-01T00:00:00Z'],
			['$ kubectl get pods -o name', 'pod/db-0'],
			['+ kubectl get pods -o yaml', '+ echo done'],
			['$ kubectl get pods -A', ...pods, 'As you see, all of them run.'],
		]) {
			assert.equal(await unread(...lines), undefined, lines.join('\n'));
		}
	});

	it('names an object that reports a fault, if no check reads its kind', async () => {
		const certificate = (status: string, type = 'Available') => [
			'$ kubectl get nodes',
			...nodes,
			'$ kubectl get certificate web -o yaml',
			'apiVersion: cert-manager.io/v1',
			'kind: Certificate',
			'metadata: { name: web, namespace: shop, uid: u1 }',
			`spec: { commonName: ${'a'.repeat(3000)} }`,
			`status: { conditions: [{ type: ${type}, status: "${status}" }] }`,
		];
		const { uncheckedFiles = [] } = await explained(...certificate('False'));
		assert.match(uncheckedFiles.join(), /^paste:5: Certificate\/shop\/web reports a fault/);
		assert.equal((await explained(...certificate('True'))).uncheckedFiles, undefined);
		const unready = await explained(...certificate('False', 'Ready'));
		assert.equal(unready.uncheckedFiles, undefined);
		assert.match(JSON.stringify(unready), /Certificate\/shop\/web is not ready/);
	});

	it('reports a Job that has failed', async () => {
		const jobs = ['NAME      STATUS   COMPLETIONS   DURATION   AGE', 'migrate   Failed   0/1           2h         2h'];
		const messages = findingsOf(await explained(...jobs)).map(({ message }) => message);
		assert.deepEqual(messages, ['Job/migrate failed.']);
	});

	it('is read without its header, and by the last row of an object', async () => {
		const [pending, running] = ['web-1   0/1   Pending   0   9m', 'web-1   1/1   Running   0   10m'];
		assert.match((await causesOf(pending)).join(), /the pod web-1 \(0\/1 Pending\).*kubectl describe pod\/web-1/s);
		assert.deepEqual(findingsOf(await explained(pending, running)), []);
	});

	it('gets the reason from the log of a failing pod, but not from that of a working one', async () => {
		const log = ['$ kubectl logs web-1', 'panic: open /data/db: permission denied'];
		const causes = await causesOf('web-1   0/1   CrashLoopBackOff   6   9m', ...log);
		assert.deepEqual(
			causes.map(cause => /\/data\/db: permission denied/.test(cause)),
			[true],
		);
		assert.deepEqual(await causesOf('web-1   1/1   Running   0   9m', ...log), []);
	});

	it('does not hide the errors of a file that is shown beside it', async () => {
		const file = [
			'$ cat kubeadm.yaml',
			'apiVersion: kubeadm.k8s.io/v1beta4',
			'kind: ClusterConfiguration',
			'podSubnet: a',
		];
		const found = findingsOf(await explained(...nodes, ...file)).find(({ message }) => message.includes('podSubnet'));
		assert.equal(found?.location?.line, 6);
	});

	it('does not quote a warning from which a pod without a controller has recovered', async () => {
		const causes = await causesOf(
			...['$ kubectl get pods', 'web-1   1/1   Running   5 (2m ago)   9m'],
			...['$ kubectl get events', '4m   Warning   NodeNotReady   pod/web-1   Node is not ready'],
		);
		assert.match(causes.join(), /^the pod web-1 .*is not healthy/);
	});

	it('quotes a warning that no rule knows, also of a pod that replaced the one in the table', async () => {
		const rows = ['web-1   0/1   Running   0   9m', 'mesh-b7x2k   0/1   Running   3   9m'];
		const eventOf = (pod: string) => [
			'$ kubectl get events | tail',
			`1m   Warning   Unhealthy   pod/${pod}   Readiness probe failed: no peers`,
		];
		for (const pod of ['mesh-b7x2k', 'mesh-q9z4w']) {
			const causes = await causesOf('$ kubectl get pods | tail', ...rows, ...eventOf(pod));
			assert.match(causes.join(), /^the pod mesh-\w+ reports "Readiness probe failed: no peers".*pod\/mesh-b7x2k/s);
		}
		assert.doesNotMatch((await causesOf(...rows, ...eventOf('other-q9z4w'))).join(), /reports/);
	});

	it('quotes an error that no rule knows, and does not deny that it is the reason', async () => {
		const report = await explained(
			'$ kubectl get pods',
			'web-1   0/1   Running   0   9m',
			'$ meshctl status',
			'ERROR: ring is split',
			'done',
		);
		const [cause] = explain(report).causes;
		assert.equal(cause?.because, 'the pod web-1 (0/1 Running) is not healthy');
		assert.match(cause.evidence.join(), /may be the reason: .*ring is split/);
	});

	it('gets the reason from an event, and forgets it once the pod works', async () => {
		const event =
			'1m   Warning   FailedMount   pod/web-1   MountVolume.SetUp failed for volume "a" : secret "db" not found';
		assert.match((await causesOf('web-1   0/1   ContainerCreating   0   3m', event)).join(), /^[^:]*[Ss]ecret db/);
		assert.match((await causesOf(event)).join(), /^[^:]*[Ss]ecret db/);
		assert.deepEqual(await causesOf('web-1   1/1   Running   0   3m', event), []);
	});
});

describe('a pasted description of one pod', () => {
	const described = (node: string, reason: string, message: string): string[] => [
		'Name:        web-1',
		'Namespace:   shop',
		`Node:        ${node}`,
		'Status:      Pending',
		'Containers:',
		'  web:',
		'    Image:   web:1',
		'Conditions:',
		'  Type           Status',
		`  PodScheduled   ${node === '<none>' ? 'False' : 'True'}`,
		'Events:',
		`  Warning  ${reason}  5s (x4 over 48s)  kubelet  ${message}`,
	];

	it('has the error of the mount command as its cause', async () => {
		const lines = [
			...described('w-1/', 'FailedMount', 'MountVolume.SetUp failed for volume "data" : mount failed: exit status 32'),
			'Mounting command: mount',
			'Output: Running scope as unit: run-1.scope',
			'mount: unknown filesystem type nfs',
		];
		assert.deepEqual(
			explain(await explained(...lines)).causes.map(({ because }) => because),
			['the volume data cannot be mounted: mount: unknown filesystem type nfs'],
		);
	});

	it('names the volumes that the kubelet waits for, unless an event says why', async () => {
		const timeout = described(
			'w-1/',
			'FailedMount',
			'Unable to attach or mount volumes: unmounted volumes=[data logs], unattached volumes=[data logs token]: timed out waiting for the condition',
		);
		const reasonsOf = async (...lines: string[]) => explain(await explained(...lines)).causes.map(each => each.because);
		assert.deepEqual(await reasonsOf(...timeout), ['the kubelet times out while mounting the volumes data, logs']);
		const failed = '  Warning  FailedMount  40s  kubelet  MountVolume.SetUp failed for volume "data" : bad option';
		assert.deepEqual(await reasonsOf(...timeout, failed), ['the volume data cannot be mounted: bad option']);
	});

	it('has no lead from the scheduler once the pod has a node', async () => {
		const report = await explained(
			...described('w-1/', 'FailedPrepareDynamicResources', 'no device'),
			'  Warning  FailedScheduling  1m (x30 over 9m)  default-scheduler  no room',
		);
		const leads = JSON.stringify(report.leads);
		assert.match(leads, /no device/);
		assert.doesNotMatch(leads, /no room/);
	});

	it('has the reason that its events show, without the other objects', async () => {
		for (const [lines, expected] of [
			[
				described('w-1/', 'FailedMount', 'hostPath type check failed: /data is not a directory'),
				/\/data is not a directory/,
			],
			[
				described('<none>', 'FailedScheduling', '0/1 nodes are available: 1 node(s) had untolerated taint {a: b}.'),
				/taint/,
			],
		] as const) {
			const causes = await causesOf(...lines);
			assert.equal(causes.length, 1);
			assert.match(causes.join(), expected);
		}
	});
});

describe('a transcript with objects and the state of a unit', () => {
	const stopped = (host: string, unit: string): string[] => [
		`$ ssh ${host} systemctl status ${unit}`,
		`○ ${unit}.service - ${unit}`,
		`     Loaded: loaded (/etc/systemd/system/${unit}.service; enabled; vendor preset: enabled)`,
		'     Active: inactive (dead) since Mon 2026-01-05 10:00:00 UTC; 5min ago',
	];

	it('has the stopped runtime as the one cause of a node that is not ready', async () => {
		const node = [
			'Name:   w-1',
			'Roles:  <none>',
			'Conditions:',
			'  Type   Status  Reason           Message',
			'  Ready  False   KubeletNotReady  container runtime is down',
		];
		const { causes } = explain(await explained(...node, ...stopped('w-1', 'containerd')));
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/service-stopped'],
		);
		assert.equal(explain(await explained(...node)).causes[0]?.cause, 'kubernetes/node-unfit');
	});
});
