import compactionOff from '../../src/kubernetes/checks/etcd/compaction-off.ts';
import etcdClientAuthOff from '../../src/kubernetes/checks/etcd/etcd-client-auth-off.ts';
import etcdDataNotMounted from '../../src/kubernetes/checks/etcd/etcd-data-not-mounted.ts';
import etcdMemberWithoutNode from '../../src/kubernetes/checks/etcd/etcd-member-without-node.ts';
import etcdMembersInOneZone from '../../src/kubernetes/checks/etcd/etcd-members-in-one-zone.ts';
import etcdPodDown from '../../src/kubernetes/checks/etcd/etcd-pod-down.ts';
import etcdPodRestarted from '../../src/kubernetes/checks/etcd/etcd-pod-restarted.ts';
import etcdProbeKills from '../../src/kubernetes/checks/etcd/etcd-probe-kills.ts';
import etcdUnsafeFlag from '../../src/kubernetes/checks/etcd/etcd-unsafe-flag.ts';
import etcdUpgradeTrap from '../../src/kubernetes/checks/etcd/etcd-upgrade-trap.ts';
import { scene, type Scene } from './scene.ts';
import type { EtcdAccess, Json, KubeObject } from '../../src/model/kubernetes.ts';
import { controlPlaneNodeOf, crashing, nodeOf, podOf, restarted, staticPodOf } from '../support/kubernetes-objects.ts';

const pods = ['m0', 'm1', 'm2'].map(node => staticPodOf('etcd', node));
const nodes = ['m0', 'm1', 'm2'].map(node => controlPlaneNodeOf(node));

function probing(path: string): Readonly<Record<string, Json>> {
	return { livenessProbe: { httpGet: { path, port: 2381, host: '127.0.0.1' } } };
}

function inZones(...zones: readonly string[]): KubeObject[] {
	return zones.map((zone, index) =>
		controlPlaneNodeOf(`m${index}`, { meta: { labels: { 'topology.kubernetes.io/zone': zone } } }),
	);
}

const store = { container: 'main', clientUrl: 'http://store-0:2379', etcdctl: [], folder: '/', isPersistent: true };
const selected: EtcdAccess = {
	distribution: 'unknown',
	evidence: '',
	steps: [],
	statefulSet: {
		namespace: 'default',
		name: 'store',
		uid: '',
		members: [{ ...store, pod: 'store-0', name: 'store-0' }],
	},
};

export const etcdPodScenes: readonly Scene[] = [
	scene(
		etcdPodDown,
		[{ etcdAccess: selected, pods: [podOf('store-0')] }],
		{
			name: 'a pod of the StatefulSet crashes',
			given: { etcdAccess: selected, pods: [podOf('store-0', { running: crashing(), states: { Ready: 'False' } })] },
			findings: [{ severity: 'error', message: /Container main of pod store-0 has ended: it exited with code 1/ }],
		},
		{
			name: 'a pod of the StatefulSet is missing',
			given: { etcdAccess: selected, pods: [] },
			findings: [{ severity: 'error', message: /Pod store-0 does not exist/ }],
		},
	),
	scene(
		etcdMemberWithoutNode,
		[
			{ nodes, pods },
			{ nodes: [], pods: [] },
		],
		{
			name: 'a member has no node',
			given: { nodes: nodes.slice(0, 2), pods: pods.slice(0, 2) },
			findings: [{ severity: 'warning', message: /Member m2 has no node/ }],
		},
		{
			name: 'a node has no member',
			given: { nodes: [...nodes, controlPlaneNodeOf('m3')], pods: [...pods, staticPodOf('etcd', 'm3')] },
			findings: [{ severity: 'warning', message: /The etcd.*Node\/m3 is.*member/ }],
		},
	),
	scene(
		etcdUpgradeTrap,
		[{ pods }],
		{
			name: 'the patch release is too old',
			given: { pods: [staticPodOf('etcd', 'm0', { image: 'registry.k8s.io/etcd:3.5.24-0' })] },
			findings: [{ severity: 'info', message: /etcd 3\.5\.24.*3\.5\.32/, anchor: 'etcd@m0 image' }],
		},
		{
			name: 'an upgrade is unfinished',
			given: {
				pods: [staticPodOf('etcd', 'm0', { image: 'registry.k8s.io/etcd:3.5.26-0' }), staticPodOf('etcd', 'm1')],
			},
			findings: [{ severity: 'warning', message: /Some.*3\.6/ }],
		},
	),
	scene(
		etcdProbeKills,
		[
			{
				pods: [
					staticPodOf('etcd', 'm0', { container: probing('/livez') }),
					staticPodOf('etcd', 'm1', { container: probing('/health?exclude=NOSPACE&serializable=true') }),
				],
			},
		],
		{
			name: 'the probe uses /health',
			given: { pods: [staticPodOf('etcd', 'm0', { container: probing('/health') })] },
			findings: [{ severity: 'warning', message: /whenever \/health fails/, anchor: 'etcd' }],
		},
	),
	scene(
		etcdPodRestarted,
		[{ pods }, { pods: [staticPodOf('etcd', 'm0', { running: restarted({ exitCode: 0 }) })] }],
		{
			name: 'etcd exited with an error',
			given: { pods: [staticPodOf('etcd', 'm0', { running: restarted({ exitCode: 1 }) })] },
			findings: [{ severity: 'warning', message: /exited with code 1/ }],
		},
		{
			name: 'etcd ran out of memory',
			given: { pods: [staticPodOf('etcd', 'm0', { running: restarted({ exitCode: 137, reason: 'OOMKilled' }) })] },
			findings: [{ severity: 'error', message: /restarted 3 times.*of memory/ }],
		},
	),
	scene(etcdUnsafeFlag, [{ pods }], {
		name: 'a recovery flag remains',
		given: { pods: [staticPodOf('etcd', 'm0', { flags: { 'force-new-cluster': 'true' } })] },
		findings: [{ severity: 'error', message: /--force-new-cluster/, anchor: 'etcd --force-new-cluster' }],
	}),
	scene(
		etcdClientAuthOff,
		[{ pods }],
		{
			name: 'no certificate is required',
			given: { pods: [staticPodOf('etcd', 'm0', { flags: { 'client-cert-auth': 'false' } })] },
			findings: [
				{
					severity: 'error',
					message: /does not require client certificates/,
					anchor: 'etcd --client-cert-auth --trusted-ca-file',
				},
			],
		},
		{
			name: 'TLS is off',
			given: { pods: [staticPodOf('etcd', 'm0', { flags: { 'listen-client-urls': 'http://10.0.0.1:2379' } })] },
			findings: [{ severity: 'error', message: /without TLS/, anchor: 'etcd --listen-client-urls' }],
		},
	),
	scene(
		compactionOff,
		[
			{ pods: [...pods, staticPodOf('kube-apiserver', 'm0')] },
			{
				pods: [
					staticPodOf('etcd', 'm0', { flags: { 'auto-compaction-retention': '8' } }),
					staticPodOf('kube-apiserver', 'm0', { flags: { 'etcd-compaction-interval': '0' } }),
				],
			},
		],
		{
			name: 'nothing compacts',
			given: { pods: [...pods, staticPodOf('kube-apiserver', 'm0', { flags: { 'etcd-compaction-interval': '0s' } })] },
			findings: [
				{
					severity: 'warning',
					message: /Neither the API servers nor etcd itself/,
					anchor: 'kube-apiserver --etcd-compaction-interval',
				},
			],
		},
	),
	scene(etcdDataNotMounted, [{ pods }], {
		name: 'no volume covers the data',
		given: { pods: [staticPodOf('etcd', 'm0', { flags: { 'data-dir': '/data' } })] },
		findings: [{ severity: 'error', message: /its data in \/data/, anchor: 'etcd --data-dir' }],
	}),
	scene(
		etcdMembersInOneZone,
		[
			{ pods, nodes: inZones('a', 'b', 'c') },
			{ pods, nodes },
			{ pods, nodes: inZones('a', 'a', 'b') },
		],
		{
			name: 'one zone has the majority',
			given: {
				pods,
				nodes: [...inZones('a', 'a', 'b'), nodeOf('w-1', { meta: { labels: { 'topology.kubernetes.io/zone': 'c' } } })],
			},
			findings: [{ severity: 'warning', message: /2 of 3 etcd.*are in zone a/ }],
		},
	),
];
