import assert from 'node:assert/strict';
import {
	ago,
	day,
	every,
	journalLine,
	judgeBundle,
	klog,
	listOf,
	makeNode,
	makePod,
	podLine,
	type Files,
} from './bundle.ts';

const stamp = 'Tue Mar 10 12:00:00 UTC 2026\n';
const refused = 'The connection to the server 10.0.0.9:6443 was refused - did you specify the right host or port?';
const emptyList = JSON.stringify(
	{ apiVersion: 'v1', items: [], kind: 'List', metadata: { resourceVersion: '' } },
	null,
	4,
);
const [ready, silent] = [makeNode('cp1', '10.0.0.1'), makeNode('cp2', '10.0.0.2', 'Unknown', 120)];

function rancher(node: string, files: Files): Files {
	return { 'systeminfo/hostname': `${node}\n`, 'systeminfo/date': stamp, ...files };
}

function sos(kubelet: readonly string[], files: Files = {}): Files {
	return {
		'sos_commands/date/date': stamp,
		'sos_commands/kubernetes/journalctl_--no-pager_--unit_kubelet': kubelet,
		...files,
	};
}

function ofKubelet(seconds: number, message: string, source = 'server.go'): string {
	return journalLine(seconds, 'cp1', 'kubelet[7]', klog(seconds, 'E', message).replace('server.go', source));
}

function backOff(seconds: number, name: string): string {
	const error = `with CrashLoopBackOff: \\"back-off 40s restarting failed container=${name} pod=${name}-cp1_kube-system(0a1b)\\"`;
	return ofKubelet(
		seconds,
		`"Error syncing pod, skipping" err="failed to \\"StartContainer\\" for \\"${name}\\" ${error}" pod="kube-system/${name}-cp1"`,
	);
}

function manifest(name: string, ...flags: readonly string[]): Files {
	const head = [
		'apiVersion: v1',
		'kind: Pod',
		'metadata:',
		`  name: ${name}`,
		'  namespace: kube-system',
		'spec:',
		'  hostNetwork: true',
	];
	const container = [
		'  containers:',
		`  - name: ${name}`,
		`    image: registry.k8s.io/${name}:${name === 'etcd' ? '3.5.21-0' : 'v1.33.1'}`,
		'    command:',
	];
	return {
		[`etc/kubernetes/manifests/${name}.yaml`]: [
			...head,
			...container,
			...[name, ...flags].map(each => `    - ${each}`),
		],
	};
}

const onDisk = (name: string, node = 'cp1'): string => `kubeadm/podlogs/kube-system_${name}-${node}_0a1b/${name}/3.log`;
const noEtcd = [
	podLine(
		25,
		'W',
		'grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379"}. Err: dial tcp 127.0.0.1:2379: connect: connection refused',
	),
	podLine(5, 'E', '"command failed" err="error creating storage factory: context deadline exceeded"'),
];

describe('the errors of kubectl that a collector has saved', () => {
	it('are one cause if it got no nodes, and the empty list before them proves nothing', async () => {
		const { causes, facts, report } = await judgeBundle(
			rancher('cp1', {
				'kubeadm/kubectl/nodes.json': `${emptyList}\n${refused}\n`,
				'kubeadm/kubectl/pods': [refused],
				'kubeadm/kubectl/events': ['client rate limiter Wait returned an error: context deadline exceeded'],
			}),
		);
		assert.equal(causes.length, 1);
		assert.match(causes[0]?.because ?? '', /kubectl cannot reach the API server/);
		assert.deepEqual([facts.nodes, report.uncheckedFiles], [undefined, undefined]);
	});

	it('are no cause if another call has worked', async () => {
		const { causes, report } = await judgeBundle(
			rancher('cp1', { 'kubeadm/kubectl/nodes.json': listOf(ready), 'kubeadm/kubectl/pods': [refused] }),
		);
		assert.deepEqual([causes, report.uncheckedFiles], [[], undefined]);
	});

	it('are named, but not explained, if everything was forbidden or kubectl had no kubeconfig', async () => {
		const forbidden =
			'Error from server (Forbidden): nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes"';
		for (const error of [forbidden, refused.replace('10.0.0.9:6443', 'localhost:8080')]) {
			const { causes, report } = await judgeBundle(rancher('cp1', { 'kubeadm/kubectl/nodes': [error] }));
			assert.deepEqual(causes, []);
			assert.match(report.uncheckedFiles?.join() ?? '', /nodes:1: this output can show a fault/);
		}
	});

	it('are not the log of a pod on a silent node', async () => {
		const error =
			'Error from server: Get "https://10.0.0.2:10250/containerLogs/kube-system/etcd-cp2/etcd": dial tcp 10.0.0.2:10250: connect: connection refused';
		const { causes } = await judgeBundle(
			rancher('cp1', {
				'kubeadm/kubectl/nodes.json': listOf(ready, silent),
				'kubeadm/podlogs/kube-system-etcd-cp2': [error],
				'kubeadm/podlogs/kube-system-kube-apiserver-cp2': [error],
			}),
		);
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['kubernetes/kubelet-stopped'],
		);
	});
});

describe('a bundle of crashd', () => {
	const journal = { '10_0_0_1/sudo_journalctl__xeu_kubelet.txt': [backOff(3, 'kube-scheduler')] };

	it('is recognized without objects', async () => {
		const { report, facts } = await judgeBundle(journal);
		assert.deepEqual([report.saved?.tool, facts.hosts?.map(({ name }) => name)], ['crashd', ['10.0.0.1']]);
	});

	it('has one step for the logs that it lacks of several nodes', async () => {
		const other = { '10_0_0_2/sudo_journalctl__xeu_kubelet.txt': [backOff(3, 'kube-scheduler')] };
		const { text } = await judgeBundle({ ...journal, ...other });
		assert.match(
			text,
			/→ Read the end of the kube-scheduler log\.\s+quorum diagnose --ssh 10.0.0.1 10.0.0.2\n +explains/,
		);
	});

	it('has one machine for an address and the node of the pods there', async () => {
		const pods = listOf(makePod('kube-scheduler', 'cp1', { isReady: false, endedAgo: 30 }));
		const { facts, failed } = await judgeBundle({
			...journal,
			'kubecapture/core_v1/kube-system/pods.json': pods.replace('"phase"', '"hostIP":"10.0.0.1","phase"'),
		});
		assert.deepEqual(
			facts.hosts?.map(({ name }) => name),
			['cp1'],
		);
		assert.ok(!failed.includes('host/component-down'));
	});
});

describe('the bundle of one node', () => {
	it('shows that etcd has ended if it has printed only its usage', async () => {
		const usage = ['flag provided but not defined: -quota-backend-byte', 'Usage:', '  etcd [flags]'];
		const { causes } = await judgeBundle(
			rancher('cp1', {
				[onDisk('etcd')]: usage.map(line => `${ago(30)} stderr F ${line}`),
				[onDisk('kube-apiserver')]: noEtcd,
				'kubeadm/kubectl/nodes': [refused],
			}),
		);
		assert.deepEqual(
			causes.map(({ because }) => because),
			['etcd cannot start: etcd has no flag "quota-backend-byte"'],
		);
	});

	it('has no second cause for kubectl if it shows that the API server is down', async () => {
		const { causes } = await judgeBundle(
			rancher('cp1', { [onDisk('kube-apiserver')]: noEtcd, 'kubeadm/kubectl/nodes': [refused] }),
		);
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/component-fails'],
		);
	});

	it('shows by the kubelet alone that a pod fails, and by its manifest why', async () => {
		const wrong = manifest('etcd', '--quota-backend-byte=1');
		const failing = await judgeBundle(
			sos(
				every(15, 200).map(age => backOff(age, 'etcd')),
				wrong,
			),
		);
		assert.equal(failing.causes[0]?.cause, 'host/file-refused');
		const ended = await judgeBundle(sos([backOff(200, 'etcd'), ofKubelet(3, '"Something else"')], wrong));
		assert.ok(!ended.failed.includes('host/component-down'));
	});

	it('explains a failing row of the control plane on a node that is ready', async () => {
		const table = [
			'NAMESPACE     NAME       READY   STATUS             RESTARTS   AGE',
			'kube-system   etcd-cp1   0/1     CrashLoopBackOff   5          9d',
		];
		const { causes } = await judgeBundle(
			sos([backOff(3, 'etcd')], {
				...manifest('etcd', '--quota-backend-byte=1'),
				'sos_commands/kubernetes/kubectl_get_-o_json_nodes': listOf(ready),
				'sos_commands/kubernetes/kubectl_get_--all-namespaces_true_pods': table,
			}),
		);
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/file-refused'],
		);
	});

	it('does not explain a pod by an error with which the kubelet could not report it', async () => {
		const report =
			'"Failed to update status for pod" pod="kube-system/kube-apiserver-cp1" err="failed to patch status: etcdserver: mvcc: database space exceeded"';
		const { causes } = await judgeBundle(
			rancher('cp1', {
				'journald/kubelet': [ofKubelet(200, report, 'status_manager.go'), ofKubelet(3, '"Something else"')],
				[onDisk('kube-apiserver')]: noEtcd,
			}),
		);
		assert.match(causes[0]?.because ?? '', /cannot reach etcd/);
	});

	it('does not compare addresses with those of kubeadm if it does not show them', async () => {
		const { text } = await judgeBundle(
			sos([backOff(3, 'etcd')], {
				...manifest('etcd', ...['listen', 'advertise'].map(flag => `--${flag}-client-urls=http://10.0.0.1:2379`)),
				'var/lib/kubelet/kubeadm-flags.env': 'KUBELET_KUBEADM_ARGS=""\n',
			}),
		);
		assert.match(text, /What differs/);
		assert.doesNotMatch(text, /<node>/);
	});

	it('claims nothing about a log that it lacks', async () => {
		const { text } = await judgeBundle(sos([backOff(3, 'etcd')]));
		assert.match(text, /Its log could not be read[^]*quorum diagnose --ssh cp1/);
	});

	it('does not take a log from the disk for an answer of the kubelet', async () => {
		const { causes } = await judgeBundle({
			'nodes.json': listOf(ready, silent, makePod('etcd', 'cp2', { isReady: false })).replace('"waiting"', '"running"'),
			'pods/kube-system_etcd-cp2_0a1b/etcd/0.log': [podLine(5, 'I', 'compact tree index')],
		});
		assert.equal(causes[0]?.cause, 'kubernetes/kubelet-stopped');
	});

	it('shows an alarm of etcd by the leases of the kubelet, until it is over', async () => {
		const judge = (age: number) =>
			judgeBundle(
				sos([ofKubelet(age, '"Failed to update lease" err="etcdserver: mvcc: database space exceeded"')], {
					'sos_commands/kubernetes/kubectl_get_-o_json_nodes': listOf(ready),
				}),
			);
		assert.match((await judge(4)).causes[0]?.because ?? '', /space quota/);
		assert.deepEqual((await judge(300)).causes, []);
	});

	it('explains a component by its expired certificate', async () => {
		const { causes } = await judgeBundle(
			rancher('cp1', {
				'kubeadm/pki/server/apiserver-etcd-client.crt': [`            Not After : ${new Date(ago(day)).toUTCString()}`],
				[onDisk('kube-apiserver')]: noEtcd,
			}),
		);
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/certificate-expired'],
		);
	});
});
