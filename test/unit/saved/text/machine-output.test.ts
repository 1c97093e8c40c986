import assert from 'node:assert/strict';
import { explainCopied } from '../../../../src/app/explain-text.ts';
import { commandIn } from '../../../../src/base/shell/shell-prompt.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { findingsOf, type Report } from '../../../../src/engine/report.ts';
import { now } from '../../../support/facts.ts';
import { etcdLine, journalLine, judgeBundle, klog, makeNode } from '../evidence/bundle.ts';

const explained = (...lines: readonly string[]): Promise<Report> =>
	explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });

async function because(...lines: readonly string[]): Promise<string[]> {
	return explain(await explained(...lines)).causes.map(each => each.because);
}

const prompt = 'root@cp-1:~#';
const [ofEtcd, ofServer] = ['aa11aa11aa11a', 'bb22bb22bb22b'];
const crictlPs = (state: string): string[] => [
	`${prompt} crictl ps -a`,
	'CONTAINER   IMAGE   CREATED   STATE   NAME   ATTEMPT   POD ID   POD',
	`${ofEtcd}   0123456789abc   2 minutes ago   ${state}   etcd   7   cc33cc33cc33c   etcd-cp-1`,
	`${ofServer}   123456789abcd   3 minutes ago   ${state}   kube-apiserver   7   dd44dd44dd44d   kube-apiserver-cp-1`,
];
const dockerPs = (status: string): string[] => [
	`${prompt} docker ps -a | grep -v pause`,
	`${ofEtcd}   0123456789ab   "etcd --advertise-cl…"   2 minutes ago   ${status}      k8s_etcd_etcd-cp-1_kube-system_9f9f_7`,
	`${ofServer}   123456789abc   "kube-apiserver --ad…"   3 minutes ago   ${status}      k8s_kube-apiserver_kube-apiserver-cp-1_kube-system_8e8e_7`,
];
const lacksEtcd = [
	klog(
		9,
		'W',
		'grpc: addrConn.createTransport failed to connect: dial tcp 127.0.0.1:2379: connect: connection refused',
	),
	klog(5, 'F', 'Error creating leases: error creating storage factory: context deadline exceeded'),
];

describe('A list of containers in a transcript', () => {
	it('shows that the server is down which a log cannot reach', async () => {
		for (const [program, list] of [
			['crictl', crictlPs('Exited')],
			['docker', dockerPs('Exited (1) 2 minutes ago')],
		] as const) {
			const causes = await because(
				...list,
				`${prompt} ${program} logs --tail 20 ${ofServer.slice(0, 6)}`,
				...lacksEtcd,
			);
			assert.deepEqual(causes, ['etcd is not running']);
		}
	});

	it('is out of date for an API server that refused kubectl and then replies', async () => {
		const asked = `${prompt} kubectl get nodes`;
		const refused = [
			asked,
			'The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?',
		];
		const crashed = [
			...crictlPs('Exited').toSpliced(2, 1),
			`${prompt} crictl logs ${ofServer}`,
			'Error: unknown flag: --foo',
		];
		const replied = [
			asked,
			'NAME   STATUS   ROLES           AGE   VERSION',
			'cp-1   Ready    control-plane   9d    v1.34.1',
		];
		assert.deepEqual(await because(...refused, ...crashed, ...replied), []);
		assert.deepEqual(await because(...crashed, ...replied), ['kube-apiserver has no flag --foo']);
	});

	it('says whose log follows', async () => {
		const log = [`${prompt} crictl logs ${ofEtcd}`, etcdLine(5, 'fatal', 'the moon is in the wrong phase')];
		const { text } = await judgeBundle({
			'terminal.txt': [...crictlPs('Exited'), ...log],
		});
		assert.match(text, /1\. .*etcd on cp-1.*wrong phase/s);
		assert.doesNotMatch(text, /could not be read/);
	});

	it('counts ages from the end of a log without a year', async () => {
		const log = [
			`${prompt} crictl logs ${ofServer}`,
			...[21, 31, 41, 51].map(second => lacksEtcd[0]?.replace(':51.', `:${second}.`) ?? ''),
		];
		const { text } = await judgeBundle({
			'terminal.txt': [...crictlPs('Exited'), ...log],
		});
		assert.match(text, /first 30 sec ago/);
	});

	it('ends the fault in an earlier log only if the container has settled', async () => {
		const failed = [
			...dockerPs('Exited (1) 2 minutes ago'),
			`${prompt} docker logs ${ofServer}`,
			'Error: unknown flag: --moon',
		];
		const between = dockerPs('Up 2 minutes').map(line => line.replace(ofServer, 'ee55ee55ee55e'));
		assert.match((await because(...failed, ...between)).join(), /no flag --moon/);
		assert.deepEqual(await because(...failed, ...between.map(line => line.replace(/_7$/, '_0'))), []);
	});

	it('shows no fault if they run', async () => {
		assert.deepEqual(await because(...dockerPs('Up 2 minutes')), []);
	});
});

describe('The last line of a program', () => {
	it('is the cause if Docker does not start', async () => {
		const ends = async (message: string) => await because(journalLine(5, 'w-1', 'dockerd[70]', message));
		assert.deepEqual(await ends('failed to start daemon: error initializing graphdriver: driver not supported'), [
			'Docker does not start: error initializing graphdriver: driver not supported',
		]);
		assert.deepEqual(await ends("failed to start daemon: Devices cgroup isn't mounted"), [
			'a cgroup controller that dockerd needs is not enabled on this host',
		]);
	});

	it('is no cause if Docker has started since', async () => {
		const ofDocker = (age: number, message: string): string => journalLine(age, 'w-1', 'dockerd[70]', message);
		const started = ofDocker(5, 'level=info msg="Daemon has completed initialization"');
		for (const message of [
			'failed to start daemon: driver not supported',
			'level=warning msg="mountpoint for pids not found"',
		]) {
			assert.deepEqual(await because(ofDocker(9, message), started), []);
		}
	});

	it('is the cause if etcd refuses its configuration with a warning', async () => {
		const error = 'error converting YAML to JSON: yaml: line 4: could not find expected key';
		const [cause = ''] = await because(etcdLine(5, 'warn', 'failed to verify flags', { error }));
		assert.match(cause, /cannot parse its input: yaml: line 4/);
	});
});

describe('Text beside a table', () => {
	it('says why a node is not ready if its kubelet keeps finding the runtime down', async () => {
		const message = (age: number): string =>
			klog(age, 'I', 'skipping pod synchronization - [container runtime is down]');
		const causes = await because(
			'$ kubectl get nodes',
			'NAME   STATUS   ROLES   AGE   VERSION',
			'w-1   NotReady   <none>   9d   v1.36.3',
			'root@w-1:~# journalctl -u kubelet',
			...[20, 15, 10, 5, 0].map(age => journalLine(age, 'w-1', 'kubelet[70]', message(age))),
		);
		assert.match(causes.join(), /^kubelet finds that the container runtime is down$/);
	});

	it('has no error in an empty field', async () => {
		const table = ['$ kubectl get pods', 'NAME   READY   STATUS   RESTARTS   AGE', 'web-0   0/1   Error   9   1h', ''];
		const report = async (error: string) =>
			(await judgeBundle({ 'terminal.txt': [...table, `{"error": ${error}}`] })).text;
		assert.match(await report('"moon"'), /The last error/);
		assert.doesNotMatch(await report('null'), /The last error/);
	});

	it('is no second cause if it only repeats the state of a pod', async () => {
		const causes = await because(
			'$ kubectl get pods -n kube-system',
			'NAME   READY   STATUS   RESTARTS   AGE',
			'kube-proxy-x2x9z   0/1   CrashLoopBackOff   9   1h',
			'',
			'It is in CrashLoopBackOff since the morning.',
			'$ kubectl logs -n kube-system kube-proxy-x2x9z',
			klog(5, 'F', 'fsnotify watcher init: too many open files'),
		);
		assert.deepEqual(causes, ['kube-proxy has reached a limit of inotify']);
	});
});

describe('The words of a report on a transcript', () => {
	it('name no node that the text does not show', async () => {
		const { causes } = await judgeBundle({
			'terminal.txt': [
				'$ kubectl get pods',
				'NAME   READY   STATUS   RESTARTS   AGE',
				'web-0   0/1   ContainerCreating   0   30m',
				'$ kubectl describe pod web-0 | tail -1',
				'  Warning  FailedCreatePodSandBox  9s (x40 over 30m)  kubelet  Failed to create pod sandbox: failed to pull image "example.com/pause:3.9": dial tcp 10.0.0.9:443: i/o timeout',
			],
		});
		assert.match(causes[0]?.because ?? '', /^the sandbox image \S+ cannot be pulled: /);
	});

	it('end an address of Calico before the date that follows it', async () => {
		const message = 'BIRD is not ready: BGP not established with 10.0.0.2,10.0.0.32026-03-10 11:59:00.000 [INFO][9]';
		assert.deepEqual(await because(`Readiness probe failed: ${message}`), [
			'Calico has no BGP session with 10.0.0.2,10.0.0.3',
		]);
	});

	it('call a pod without a controller by its name', async () => {
		const message = "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector.";
		const since = '2026-03-10T11:00:00Z';
		const pod = {
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: { name: 'web', namespace: 'shop', creationTimestamp: since },
			spec: { nodeSelector: { disk: 'ssd' }, containers: [{ name: 'web', image: 'web' }] },
			status: {
				phase: 'Pending',
				conditions: [
					{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message, lastTransitionTime: since },
				],
			},
		};
		const list = { apiVersion: 'v1', kind: 'List', items: [makeNode('w-1', '10.0.0.2'), pod] };
		const { causes } = await judgeBundle({ 'objects.json': [JSON.stringify(list)] });
		assert.equal(causes[0]?.effect, 'Pod shop/web cannot be scheduled');
	});

	it('claim no certificates that a file does not set', async () => {
		const messages = async (...more: readonly string[]): Promise<string> => {
			const file = ['ETCD_NAME="m1"', 'ETCD_LISTEN_CLIENT_URLS="http://10.0.0.1:2379"', ...more];
			const findings = findingsOf(await explained(`${prompt} cat /etc/default/etcd`, ...file));
			return findings.flatMap(({ check, message }) => (check === 'config/etcd-plain-http' ? message : [])).join();
		};
		assert.match(await messages(), /uses plain HTTP\.$/);
		assert.match(await messages('ETCD_CERT_FILE="/etc/etcd/server.crt"'), /ignores the certificates/);
	});
});

describe('What people send with a question', () => {
	it('has no fault in a call of etcdctl that lacks the options with which it works', async () => {
		const bare = [`${prompt} etcdctl member list`, 'Error: context deadline exceeded'];
		const healthy = (options: string) => [
			`${prompt} etcdctl ${options} endpoint health`,
			'https://10.0.0.2:2379 is healthy: successfully committed proposal: took = 2ms',
		];
		assert.deepEqual(await because(...healthy('--cacert=ca.crt --endpoints=https://10.0.0.2:2379'), ...bare), []);
		assert.deepEqual(await because(...healthy('--endpoints=10.0.0.2:2379'), ...bare), [
			'etcdctl got no response from etcd',
		]);
	});

	it('has a fault in such a call if variables give it the options', async () => {
		const causes = await because(
			`${prompt} etcdctl --cacert=ca.crt --endpoints=https://10.0.0.2:2379 endpoint health`,
			'https://10.0.0.2:2379 is healthy: successfully committed proposal: took = 2ms',
			`${prompt} export ETCDCTL_CACERT=ca.crt ETCDCTL_ENDPOINTS=https://10.0.0.2:2379`,
			`${prompt} etcdctl member list`,
			'Error: context deadline exceeded',
		);
		assert.deepEqual(causes, ['etcdctl got no response from etcd']);
	});

	it('can have its commands in bold', () => {
		assert.equal(commandIn(`${prompt} **kubectl describe pod web**:`), 'kubectl describe pod web');
	});

	it('names a start of minikube that has failed, although its node is ready', async () => {
		const judge = (outcome: string) =>
			judgeBundle({
				'logs.txt': [
					'==> Last Start <==',
					klog(9, 'W', outcome),
					'==> container status <==',
					...crictlPs('Running').slice(1),
				],
				'node.json': JSON.stringify(makeNode('cp-1', '10.0.0.1')),
			});
		assert.match(
			(await judge('X Exiting due to GUEST_START: bad kubeconfig')).text,
			/^.*logs\.txt:2 shows: .*Exiting due to GUEST_START/,
		);
		assert.doesNotMatch((await judge('* Done! kubectl is now configured')).text, /logs\.txt:2/);
	});
});
