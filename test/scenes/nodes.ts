import { notServed } from '../support/kubernetes-facts.ts';
import controlPlaneUntainted from '../../src/kubernetes/checks/control-plane/control-plane-untainted.ts';
import etcdVoterState from '../../src/kubernetes/checks/etcd/etcd-voter-state.ts';
import kubeletServesNoLogs from '../../src/kubernetes/checks/nodes/kubelet-serves-no-logs.ts';
import kubeletSkew from '../../src/kubernetes/checks/nodes/kubelet-skew.ts';
import nodeCordoned from '../../src/kubernetes/checks/nodes/node-cordoned.ts';
import nodeFull from '../../src/kubernetes/checks/nodes/node-full.ts';
import nodeLeaseStale from '../../src/kubernetes/checks/nodes/node-lease-stale.ts';
import nodeNetworkUnavailable from '../../src/kubernetes/checks/nodes/node-network-unavailable.ts';
import nodeNotReady from '../../src/kubernetes/checks/nodes/node-not-ready.ts';
import nodeProblem from '../../src/kubernetes/checks/nodes/node-problem.ts';
import nodeProblemEvents from '../../src/kubernetes/checks/nodes/node-problem-events.ts';
import nodeTooSmall from '../../src/kubernetes/checks/nodes/node-too-small.ts';
import nodeUnderPressure from '../../src/kubernetes/checks/nodes/node-under-pressure.ts';
import nodeUninitialized from '../../src/kubernetes/checks/nodes/node-uninitialized.ts';
import nodeUsageHigh from '../../src/kubernetes/checks/nodes/node-usage-high.ts';
import podCidrMissing from '../../src/kubernetes/checks/network/pod-cidr-missing.ts';
import rke1InUse from '../../src/kubernetes/checks/control-plane/rke1-in-use.ts';
import tooManyOpenFiles from '../../src/kubernetes/checks/nodes/too-many-open-files.ts';
import type { KubeObject } from '../../src/model/kubernetes.ts';
import {
	ago,
	controlPlaneNodeOf,
	crashing,
	kubeEventOf,
	leaseOf,
	nodeOf,
	type NodeParts,
	objectOf,
	podOf,
	staticPodOf,
} from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

const w1 = nodeOf('w-1');
const cp1 = controlPlaneNodeOf('cp-1');

function inState(type: string, status: string, reason = 'Why', message = 'because'): KubeObject {
	return nodeOf('w-1', { states: { [type]: [status, reason, message] } });
}

function tainted(...keys: readonly string[]): NodeParts {
	return { spec: { taints: keys.map(key => ({ key, effect: 'NoSchedule' })) } };
}

function kubeletLease(secondsAgo: number): KubeObject {
	return leaseOf('kube-node-lease', 'w-1', secondsAgo, { leaseDurationSeconds: 40 });
}

/** One log for each kind of failure; `undefined` for one that arrived. */
function servedLogs(kinds, leaseAge = 5) {
	const pods = kinds.map((_, index) => staticPodOf(`agent${index}`, 'w-1'));
	const systemLogs = kinds.map((kind, index) => ({
		namespace: 'kube-system',
		pod: pods[index].metadata.name,
		container: 'agent',
		previous: false,
		lines: [],
		...(kind && { failure: { kind, message: kind } }),
	}));
	return { nodes: [w1], leases: [kubeletLease(leaseAge)], pods, systemLogs };
}

function metricsOf(cpu: string): KubeObject {
	return objectOf('metrics.k8s.io/v1beta1', 'NodeMetrics', 'w-1', {
		timestamp: ago(1),
		window: '30s',
		usage: { cpu, memory: '1Gi' },
	});
}

function asking(cpu: string): KubeObject {
	return podOf('eater', { container: { resources: { requests: { cpu } } } });
}

export const nodeScenes: readonly Scene[] = [
	scene(
		nodeNotReady,
		[{ nodes: [w1, cp1] }],
		{
			name: 'the kubelet reports a fault',
			given: { nodes: [inState('Ready', 'False', 'KubeletNotReady', 'PLEG is not healthy')] },
			findings: [{ severity: 'error', message: /Node\/w-1 is not ready: PLEG/ }],
		},
		{
			name: 'the kubelet is silent',
			given: { nodes: [inState('Ready', 'Unknown')] },
			findings: [{ severity: 'error', message: /the kubelet has not reported its status/ }],
		},
	),
	scene(
		nodeProblem,
		// Unknown conditions are never judged.
		[
			{
				nodes: [
					w1,
					nodeOf('w-2', {
						states: {
							KernelReady: 'True',
							SomethingOfAVendor: 'True',
							OtherOfAVendor: 'False',
							EtcdIsVoter: 'False',
							KernelDeadlock: 'False',
						},
					}),
				],
			},
		],
		{
			name: 'the kernel is deadlocked',
			given: { nodes: [inState('KernelDeadlock', 'True')] },
			findings: [{ severity: 'error', message: /w-1: KernelDeadlock, because/ }],
		},
		{
			name: 'a custom condition fails',
			given: { nodes: [inState('StorageReady', 'False')] },
			findings: [{ severity: 'warning', data: { condition: 'StorageReady' } }],
		},
	),
	scene(
		nodeProblemEvents,
		[
			{
				nodes: [w1],
				kubeEvents: [
					kubeEventOf('Starting', w1),
					kubeEventOf('SystemOOM', w1, 'old', { firstTimestamp: ago(200), lastTimestamp: ago(190) }),
				],
			},
		],
		{
			name: 'the disk of an etcd node fails',
			given: { nodes: [cp1], pods: [staticPodOf('etcd', 'cp-1')], kubeEvents: [kubeEventOf('IOError', cp1, 'sda')] },
			findings: [{ severity: 'error', message: /IOError/ }],
		},
		{
			name: 'a node is ready again after a reboot',
			given: { nodes: [w1], kubeEvents: [kubeEventOf('Rebooted', w1, 'new boot')] },
			findings: [{ severity: 'info', message: /Rebooted/ }],
		},
		{
			name: 'the kernel kills processes',
			given: { nodes: [w1], kubeEvents: [kubeEventOf('SystemOOM', w1, 'killed java', { count: 3 })] },
			findings: [{ severity: 'warning', message: /SystemOOM ×3: killed java/ }],
		},
	),
	scene(
		nodeLeaseStale,
		[
			{ nodes: [w1], leases: [kubeletLease(12)] },
			{ nodes: [inState('Ready', 'False')], leases: [kubeletLease(300)] },
		],
		{
			name: 'the lease is late',
			given: { nodes: [w1], leases: [kubeletLease(70)] },
			findings: [{ severity: 'warning', message: /renewed its lease 1 min ago/ }],
		},
	),
	scene(
		nodeUnderPressure,
		[{ nodes: [w1] }],
		{
			name: 'a control plane node is short of disk',
			given: { nodes: [controlPlaneNodeOf('cp-1', { states: { DiskPressure: 'True' } })] },
			findings: [{ severity: 'error', data: { condition: 'DiskPressure' } }],
		},
		{
			name: 'the disk is filling up',
			given: { nodes: [inState('DiskPressure', 'True')] },
			findings: [{ severity: 'warning', message: /DiskPressure, because/ }],
		},
	),
	scene(
		nodeNetworkUnavailable,
		[{ nodes: [w1, nodeOf('w-2', { states: { NetworkUnavailable: 'False' } })] }],
		{
			name: 'a route is missing',
			given: { nodes: [inState('NetworkUnavailable', 'True', 'NoRouteCreated', 'no route')] },
			findings: [{ severity: 'error', message: /network.*no route/ }],
		},
		{
			name: 'CNI is not initialized',
			given: { nodes: [inState('Ready', 'False', 'KubeletNotReady', 'cni plugin not initialized')] },
			findings: [{ severity: 'error', message: /cni plugin not initialized/ }],
		},
	),
	scene(nodeCordoned, [{ nodes: [w1] }], {
		name: 'a node is unschedulable',
		given: { nodes: [nodeOf('w-1', { spec: { unschedulable: true } })] },
		findings: [{ severity: 'info', message: /w-1 is cordoned\./ }],
	}),
	scene(nodeFull, [{ nodes: [w1], pods: [asking('3')] }], {
		name: 'nearly all CPU is requested',
		given: { nodes: [w1], pods: [asking('3900m')] },
		findings: [{ severity: 'info', message: /97 % of.*cpu/ }],
	}),
	scene(
		nodeUsageHigh,
		[
			{ nodes: [w1], nodeMetrics: [metricsOf('1200m')] },
			{ nodes: [w1], nodeMetrics: notServed },
		],
		{
			name: 'nearly all CPU is used',
			given: { nodes: [w1], nodeMetrics: [metricsOf('3900m')] },
			findings: [{ severity: 'warning', message: /uses 97 % of its.*cpu/ }],
		},
	),
	scene(nodeTooSmall, [{ nodes: [cp1, nodeOf('w-9', { status: { capacity: { cpu: '1', memory: '1Gi' } } })] }], {
		name: 'a control plane node has one CPU',
		given: { nodes: [controlPlaneNodeOf('cp-1', { status: { capacity: { cpu: '1', memory: '8Gi' } } })] },
		findings: [{ severity: 'warning', message: /1/ }],
	}),
	scene(
		controlPlaneUntainted,
		[{ nodes: [cp1, controlPlaneNodeOf('cp-2')] }, { nodes: [controlPlaneNodeOf('cp-1', { spec: {}, ...tainted() })] }],
		{
			name: 'one node lacks the taint',
			given: { nodes: [cp1, controlPlaneNodeOf('cp-2', tainted())] },
			findings: [{ severity: 'warning', message: /cp-2 lacks the taint/ }],
		},
	),
	scene(nodeUninitialized, [{ nodes: [w1] }], {
		name: 'the cloud taint remains',
		given: {
			nodes: [
				nodeOf('w-1', {
					...tainted('node.cloudprovider.kubernetes.io/uninitialized'),
					meta: { creationTimestamp: ago(30) },
				}),
			],
		},
		findings: [{ severity: 'error', message: /for the cloud-controller-manager/ }],
	}),
	scene(tooManyOpenFiles, [{ pods: [podOf('web')] }], {
		name: 'a pod hit the limit',
		given: { pods: [podOf('web', { running: crashing({ message: 'inotify_init: too many open files' }) })] },
		findings: [{ severity: 'warning', message: /Pod\/default\/web failed with "too many open files"/ }],
	}),
	scene(
		kubeletSkew,
		[{ nodes: [w1, nodeOf('w-2', { version: 'v1.33.1' })] }],
		{
			name: 'the kubelet is too old',
			given: { nodes: [nodeOf('w-1', { version: 'v1.32.0' })] },
			findings: [{ severity: 'error', message: /kubelet v1\.32\.0; the API server.*v1\.36\.3/ }],
		},
		{
			name: 'the kubelet is too new',
			given: { nodes: [nodeOf('w-1', { version: 'v1.37.0' })] },
			findings: [{ severity: 'error', message: /kubelet v1.37.0/ }],
		},
	),
	scene(
		etcdVoterState,
		[
			{ nodes: [w1] },
			{
				nodes: [
					nodeOf('s-1', {
						meta: { labels: { 'node-role.kubernetes.io/etcd': 'true' } },
						status: {
							conditions: [
								{
									type: 'EtcdIsVoter',
									status: 'True',
									reason: 'MemberNotLearner',
									message: '',
									lastHeartbeatTime: ago(4),
									lastTransitionTime: ago(400),
								},
							],
						},
					}),
				],
			},
		],
		{
			name: 'a member stays a learner',
			given: { nodes: [nodeOf('s-1', { states: { EtcdIsVoter: ['False', 'MemberIsLearner', 'waits'] } })] },
			findings: [{ severity: 'warning', message: /MemberIsLearner/ }],
		},
		{
			name: 'a member is unhealthy',
			given: { nodes: [nodeOf('s-1', { states: { EtcdIsVoter: ['False', 'MemberIsUnhealthy', 'no quorum'] } })] },
			findings: [{ severity: 'error', message: /s-1: MemberIsUnhealthy, no quorum/ }],
		},
		{
			name: 'the condition is missing',
			given: { nodes: [nodeOf('s-1', { meta: { labels: { 'node-role.kubernetes.io/etcd': 'true' } } })] },
			findings: [{ severity: 'warning', message: /has the etcd role label but no/ }],
		},
	),
	scene(rke1InUse, [{ nodes: [w1] }], {
		name: 'RKE1 created the nodes',
		given: { nodes: [nodeOf('w-1', { meta: { annotations: { 'rke.cattle.io/internal-ip': '10.0.0.1' } } })] },
		findings: [{ severity: 'warning', message: /by RKE1/ }],
	}),
	scene(
		podCidrMissing,
		[
			{
				nodes: [w1, cp1],
				pods: [staticPodOf('kube-controller-manager', 'cp-1', { flags: { 'allocate-node-cidrs': 'true' } })],
			},
		],
		{
			name: 'a node has no range',
			given: {
				nodes: [objectOf('v1', 'Node', 'w-1', {}), cp1],
				pods: [staticPodOf('kube-controller-manager', 'cp-1', { flags: { 'allocate-node-cidrs': 'true' } })],
			},
			findings: [
				{
					severity: 'warning',
					message: /has no pod CIDR/,
					anchor: 'kube-controller-manager --cluster-cidr --allocate-node-cidrs',
				},
			],
		},
	),
	scene(
		kubeletServesNoLogs,
		[servedLogs(['silent', undefined]), servedLogs(['rejected'], 90)],
		{
			name: 'no log arrives',
			given: servedLogs(['silent', 'silent']),
			findings: [{ severity: 'warning', message: /on w-1/ }],
		},
		{
			name: 'the kubelet rejects the API server',
			given: servedLogs(['silent', 'rejected']),
			findings: [{ severity: 'error', message: /rejected$/ }],
		},
	),
];
