import { notServed } from '../support/kubernetes-facts.ts';
import clusterOperatorDegraded from '../../src/kubernetes/checks/control-plane/cluster-operator-degraded.ts';
import controlPlaneSkew from '../../src/kubernetes/checks/control-plane/control-plane-skew.ts';
import etcdOlderThanKubeadm from '../../src/kubernetes/checks/etcd/etcd-older-than-kubeadm.ts';
import etcdOperatorDegraded from '../../src/kubernetes/checks/etcd/etcd-operator-degraded.ts';
import etcdSnapshotFailed from '../../src/kubernetes/checks/etcd/etcd-snapshot-failed.ts';
import etcdSnapshotTokenDiffers from '../../src/kubernetes/checks/etcd/etcd-snapshot-token-differs.ts';
import eventStorm from '../../src/kubernetes/checks/control-plane/event-storm.ts';
import k3kClusterUnready from '../../src/kubernetes/checks/control-plane/k3k-cluster-unready.ts';
import type { Json, KubeObject } from '../../src/model/kubernetes.ts';
import {
	ago,
	conditionsAs,
	controlPlaneNodeOf,
	kubeEventOf,
	namespacedOf,
	nodeOf,
	objectOf,
	type States,
	staticPodOf,
} from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

const at = (component: string, node: string, version: string) =>
	staticPodOf(component, node, { image: `registry.k8s.io/${component}:v${version}` });
const w1 = nodeOf('w-1');

function snapshotOf(
	name: string,
	hours: number,
	more: Readonly<Record<string, Json>> = {},
	location = 's3://bucket/x',
	token = 'a',
): KubeObject {
	return objectOf(
		'k3s.cattle.io/v1',
		'ETCDSnapshotFile',
		name,
		{
			spec: { snapshotName: name, nodeName: 's-1', location },
			status: { readyToUse: true, creationTime: ago(hours * 60), ...more },
		},
		{ annotations: { 'etcd.k3s.cattle.io/snapshot-token-hash': token } },
	);
}

function k3kOf(spec: Readonly<Record<string, Json>>, phase = 'Ready'): KubeObject {
	return namespacedOf('k3k.io/v1beta1', 'Cluster', 'inner', {
		spec: { servers: 1, persistence: { type: 'dynamic' }, ...spec },
		status: { phase },
	});
}

function druidOf(states: States): KubeObject {
	return namespacedOf('druid.gardener.cloud/v1alpha1', 'Etcd', 'main', {
		spec: {},
		status: { conditions: conditionsAs(states) },
	});
}

function openshiftOf(states: States): KubeObject {
	return objectOf('operator.openshift.io/v1', 'Etcd', 'cluster', {
		spec: {},
		status: { conditions: conditionsAs(states) },
	});
}

function operatorOf(states: States): KubeObject {
	return objectOf('config.openshift.io/v1', 'ClusterOperator', 'dns', { status: { conditions: conditionsAs(states) } });
}

export const versionScenes: readonly Scene[] = [
	scene(
		controlPlaneSkew,
		[
			{
				pods: [
					at('kube-apiserver', 'cp-1', '1.36.3'),
					at('kube-apiserver', 'cp-2', '1.35.1'),
					at('kube-scheduler', 'cp-1', '1.35.0'),
				],
			},
		],
		{
			name: 'the API servers are far apart',
			given: { pods: [at('kube-apiserver', 'cp-1', '1.36.3'), at('kube-apiserver', 'cp-2', '1.34.1')] },
			findings: [{ severity: 'error', message: /2 minor versions/, anchor: 'kube-apiserver image' }],
		},
		{
			name: 'the scheduler is too new',
			given: { pods: [at('kube-apiserver', 'cp-1', '1.35.3'), at('kube-scheduler', 'cp-1', '1.36.0')] },
			findings: [
				{
					severity: 'error',
					message: /version 1\.36; the API servers.*1\.35 to 1\.35/,
					anchor: 'kube-scheduler image',
				},
			],
		},
	),
	scene(etcdOlderThanKubeadm, [{ pods: [staticPodOf('etcd', 'cp-1')] }], {
		name: 'etcd is a minor version behind',
		given: { pods: [staticPodOf('etcd', 'cp-1', { image: 'registry.k8s.io/etcd:3.5.24-0' })] },
		findings: [
			{ severity: 'warning', message: /runs.*kubeadm.*Kubernetes v1\.36\.3.*3\.6\.8-0/, anchor: 'etcd image' },
		],
	}),
	scene(eventStorm, [{ kubeEvents: [kubeEventOf('BackOff', w1, 'x', { count: 100 })] }], {
		name: 'one source floods events',
		given: { kubeEvents: [kubeEventOf('Sync', w1, 'x', { count: 5000 })] },
		findings: [{ severity: 'warning', data: { storm: 'Sync Node' }, message: /5000 events.*278.*minute/ }],
	}),
	scene(
		etcdSnapshotFailed,
		[
			{ etcdSnapshotFiles: [snapshotOf('a', 3)] },
			{ etcdSnapshotFiles: notServed },
			// K3s on SQLite has the CRD too.
			{ etcdSnapshotFiles: [], nodes: [controlPlaneNodeOf('s-1')] },
		],
		{
			name: 'a server with etcd has no snapshot',
			given: {
				etcdSnapshotFiles: [],
				nodes: [nodeOf('s-1', { meta: { labels: { 'node-role.kubernetes.io/etcd': 'true' } } })],
			},
			findings: [{ severity: 'warning', message: /No usable etcd snapshot/ }],
		},
		{
			name: 'a snapshot failed',
			given: {
				etcdSnapshotFiles: [
					snapshotOf('a', 3),
					snapshotOf('b', 1, { readyToUse: false, error: { message: 'no space', time: ago(60) } }),
				],
			},
			findings: [{ severity: 'error', message: /Snapshot b failed: no space/ }],
		},
		{
			name: 'the newest snapshot is old',
			given: { etcdSnapshotFiles: [snapshotOf('a', 72)] },
			findings: [{ severity: 'warning', message: /newest etcd.*is 3 days old/ }],
		},
		{
			name: 'all snapshots are local',
			given: { etcdSnapshotFiles: [snapshotOf('a', 3, {}, 'file:///var/lib/a')] },
			findings: [{ severity: 'info', message: /on the servers themselves/ }],
		},
	),
	scene(etcdSnapshotTokenDiffers, [{ etcdSnapshotFiles: [snapshotOf('a', 3), snapshotOf('b', 9)] }], {
		name: 'the token has changed',
		given: { etcdSnapshotFiles: [snapshotOf('a', 3), snapshotOf('b', 9, {}, 's3://b', 'other')] },
		findings: [{ severity: 'warning', message: /2 different tokens/ }],
	}),
	scene(
		k3kClusterUnready,
		[{ k3kClusters: [k3kOf({})] }],
		{
			name: 'the cluster failed',
			given: { k3kClusters: [k3kOf({}, 'Failed')] },
			findings: [{ severity: 'error', message: /inner is not ready: Failed/ }],
		},
		{
			name: 'its storage is ephemeral',
			given: { k3kClusters: [k3kOf({ persistence: { type: 'ephemeral' } })] },
			findings: [
				{
					severity: 'warning',
					message: /loses its data/,
					anchor: 'Cluster.k3k.io/default/inner spec.persistence.type',
				},
			],
		},
		{
			name: 'it has two servers',
			given: { k3kClusters: [k3kOf({ servers: 2 })] },
			findings: [
				{ severity: 'warning', message: /has 2 servers/, anchor: 'Cluster.k3k.io/default/inner spec.servers' },
			],
		},
	),
	scene(
		clusterOperatorDegraded,
		[{ clusterOperators: [operatorOf({ Available: 'True', Degraded: 'False', Progressing: 'True' })] }],
		{
			name: 'an operator is degraded',
			given: { clusterOperators: [operatorOf({ Available: 'True', Degraded: ['True', 'Few', '1 pod is down'] })] },
			findings: [{ severity: 'warning', message: /dns is degraded\. 1 pod is down/ }],
		},
		{
			name: 'an operator is not available',
			given: { clusterOperators: [operatorOf({ Available: 'False', Degraded: 'True' })] },
			findings: [{ severity: 'error', message: /dns is not available/ }],
		},
	),
	scene(
		etcdOperatorDegraded,
		[
			{
				openshiftEtcds: [
					openshiftOf({ EtcdMembersDegraded: 'False', EtcdMembersAvailable: 'True', EtcdMembersProgressing: 'True' }),
				],
				druidEtcds: [druidOf({ Ready: 'True', BackupReady: 'True' })],
			},
		],
		{
			name: 'a member is degraded',
			given: {
				openshiftEtcds: [openshiftOf({ EtcdMembersDegraded: ['True', 'UnhealthyMembers', 'm2 is unhealthy'] })],
			},
			findings: [{ severity: 'error', message: /Etcd\/cluster: EtcdMembersDegraded UnhealthyMembers: m2/ }],
		},
		{
			name: 'quorum is lost',
			given: { druidEtcds: [druidOf({ Ready: ['False', 'QuorumLost', 'gone'] })] },
			findings: [{ severity: 'error', message: /Etcd\/default\/main: Ready QuorumLost: gone/ }],
		},
		{
			name: 'only backups fail',
			given: { druidEtcds: [druidOf({ BackupReady: 'False' })] },
			findings: [{ severity: 'warning', message: /BackupReady/ }],
		},
		{
			name: 'only a controller is degraded',
			given: { openshiftEtcds: [openshiftOf({ DefragControllerDegraded: 'True' })] },
			findings: [{ severity: 'warning', message: /DefragControllerDegraded/ }],
		},
		{
			name: 'a task failed',
			given: {
				druidTasks: [
					namespacedOf('druid.gardener.cloud/v1alpha1', 'EtcdOpsTask', 'snapshot', {
						status: { state: 'Failed', lastErrors: [{ description: 'no bucket' }] },
					}),
				],
			},
			findings: [{ severity: 'warning', message: /EtcdOpsTask\/default\/snapshot failed: Failed, no bucket/ }],
		},
	),
];
