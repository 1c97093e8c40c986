import blocked from '../../src/kubernetes/cluster-api/checks/blocked.ts';
import clusterCertificatesExpire from '../../src/kubernetes/cluster-api/checks/cluster-certificates-expire.ts';
import clusterNotAvailable from '../../src/kubernetes/cluster-api/checks/cluster-not-available.ts';
import controlPlaneHeldBack from '../../src/kubernetes/cluster-api/checks/control-plane-held-back.ts';
import controlPlaneReplicas from '../../src/kubernetes/cluster-api/checks/control-plane-replicas.ts';
import controlPlaneUnhealthy from '../../src/kubernetes/cluster-api/checks/control-plane-unhealthy.ts';
import controllersDown from '../../src/kubernetes/cluster-api/checks/controllers-down.ts';
import deletionStuck from '../../src/kubernetes/cluster-api/checks/deletion-stuck.ts';
import drainBlocked from '../../src/kubernetes/cluster-api/checks/drain-blocked.ts';
import etcdUnhealthy from '../../src/kubernetes/cluster-api/checks/etcd-unhealthy.ts';
import healthCheckSelection from '../../src/kubernetes/cluster-api/checks/health-check-selection.ts';
import healthCheckSuspended from '../../src/kubernetes/cluster-api/checks/health-check-suspended.ts';
import inPlaceUpdateFailed from '../../src/kubernetes/cluster-api/checks/in-place-update-failed.ts';
import machineCertificatesExpire from '../../src/kubernetes/cluster-api/checks/machine-certificates-expire.ts';
import machineNodeUnhealthy from '../../src/kubernetes/cluster-api/checks/machine-node-unhealthy.ts';
import machineOrphaned from '../../src/kubernetes/cluster-api/checks/machine-orphaned.ts';
import machineRolloutStuck from '../../src/kubernetes/cluster-api/checks/machine-rollout-stuck.ts';
import machineWithoutNode from '../../src/kubernetes/cluster-api/checks/machine-without-node.ts';
import membersAndMachinesDiffer from '../../src/kubernetes/cluster-api/checks/members-and-machines-differ.ts';
import oldContract from '../../src/kubernetes/cluster-api/checks/old-contract.ts';
import paused from '../../src/kubernetes/cluster-api/checks/paused.ts';
import providerMissing from '../../src/kubernetes/cluster-api/checks/provider-missing.ts';
import remediationBlocked from '../../src/kubernetes/cluster-api/checks/remediation-blocked.ts';
import remediationDeadlock from '../../src/kubernetes/cluster-api/checks/remediation-deadlock.ts';
import topologyNotReconciled from '../../src/kubernetes/cluster-api/checks/topology-not-reconciled.ts';
import upgradeSkipsMinor from '../../src/kubernetes/cluster-api/checks/upgrade-skips-minor.ts';
import workloadUnreachable from '../../src/kubernetes/cluster-api/checks/workload-unreachable.ts';
import workloadVersionUnsupported from '../../src/kubernetes/cluster-api/checks/workload-version-unsupported.ts';
import type { Json, KubeObject, ObjectCertificate } from '../../src/model/kubernetes.ts';
import { clusterApiObjectOf, type ClusterApiParts } from '../support/cluster-api-objects.ts';
import { certificateOf } from '../support/facts.ts';
import { notServed } from '../support/kubernetes-facts.ts';
import {
	ago,
	conditionsAs,
	kubeEventOf,
	namespacedOf,
	nodeOf,
	objectOf,
	podOf,
	type States,
} from '../support/kubernetes-objects.ts';
import { scene, type Scene, type Staging } from './scene.ts';

const of = clusterApiObjectOf;
const deleted = { deletionTimestamp: ago(90), finalizers: ['cluster.x-k8s.io/wait'] };
const controlPlane = of('KubeadmControlPlane', 'prod-cp', {
	spec: { replicas: 3, version: 'v1.35.2' },
	status: { version: 'v1.35.2' },
});
const asControlPlane = { 'cluster.x-k8s.io/control-plane': '' };

function clusterOf(parts: ClusterApiParts = {}): KubeObject {
	return of('Cluster', 'prod', parts);
}

function cpMachine(name: string, states: States = {}, parts: ClusterApiParts = {}): KubeObject {
	return of('Machine', name, {
		owner: controlPlane,
		states,
		status: { nodeRef: { name } },
		...parts,
		meta: { labels: asControlPlane, ...parts.meta },
	});
}

const well = { EtcdMemberHealthy: 'True' } as const;
const unwell = {
	EtcdMemberHealthy: 'False',
	OwnerRemediated: ['False', 'WaitingForRemediation', ''],
	NodeHealthy: ['Unknown', 'NodeUnknown', ''],
} as const;
const three = [cpMachine('cp-1', well), cpMachine('cp-2', well), cpMachine('cp-3', well)];

function healthCheckOf(name: string, states: States = {}, selector: Json = { matchLabels: { pool: 'w' } }): KubeObject {
	return of('MachineHealthCheck', name, { states, spec: { clusterName: 'prod', selector } });
}

const worker = of('Machine', 'w-1', { meta: { labels: { pool: 'w' } }, status: { nodeRef: { name: 'w-1' } } });

function definitionOf(
	kind: string,
	plural: string,
	group: string,
	labels: Readonly<Record<string, string>>,
): KubeObject {
	const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
	const names = { plural, singular: kind.toLowerCase(), kind, listKind: `${kind}List` };
	return objectOf(
		'apiextensions.k8s.io/v1',
		'CustomResourceDefinition',
		`${plural}.${group}`,
		{
			spec: { group, scope: 'Namespaced', names, versions: [{ name: 'v1beta1', served: true, storage: true, schema }] },
		},
		{ labels },
	);
}

const infraGroup = 'other.cluster.x-k8s.io';
const both = { 'cluster.x-k8s.io/provider': 'infrastructure-other', 'cluster.x-k8s.io/v1beta1': 'v1beta1' };
const widget = definitionOf('Widget', 'widgets', infraGroup, { ...both, 'cluster.x-k8s.io/v1beta2': 'v1beta1' });
const withWidget = clusterOf({ spec: { infrastructureRef: { apiGroup: infraGroup, kind: 'Widget', name: 'prod' } } });

function controllerOfProvider(ready: number): KubeObject {
	const labels = { app: 'capi' };
	const template = { metadata: { labels }, spec: { containers: [{ name: 'manager', image: 'capi:1' }] } };
	return namespacedOf(
		'apps/v1',
		'Deployment',
		'capi-controller-manager',
		{
			spec: { replicas: 1, selector: { matchLabels: labels }, template },
			status: { replicas: 1, readyReplicas: ready },
		},
		{ labels: { 'cluster.x-k8s.io/provider': 'cluster-api' } },
	);
}

function secretOf(part: string, notAfter: string): ObjectCertificate {
	return {
		object: { apiVersion: 'v1', kind: 'Secret', namespace: 'fleet', name: `prod-${part}` },
		field: 'data.value',
		certificate: certificateOf({ notAfter }),
	};
}

const budget = namespacedOf('policy/v1', 'PodDisruptionBudget', 'web', {
	spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
	status: { disruptionsAllowed: 0, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, observedGeneration: 1 },
});
const guarded = podOf('web-1', { meta: { labels: { app: 'web' } } });
const notServedAtAll: Staging = {
	clusters: notServed,
	machines: notServed,
	machineHealthChecks: notServed,
	kubeadmControlPlanes: notServed,
	byoHosts: notServed,
};

export const clusterApiScenes: readonly Scene[] = [
	scene(blocked, [{ clusters: [clusterOf()], machines: three }, notServedAtAll], {
		name: 'a provider reports an error in the older contract',
		given: {
			clusters: [clusterOf()],
			machines: [
				of('Machine', 'w-2', {
					contract: 'v1beta1',
					states: { InfrastructureReady: ['False/Warning', 'CloningFailed', 'no such image'] },
				}),
			],
		},
		findings: [
			{
				severity: 'error',
				message: /prod waits for a worker because .* CloningFailed, no such image/,
				anchor: 'Cluster.cluster.x-k8s.io/fleet/prod metadata.name',
			},
		],
	}),
	scene(
		clusterNotAvailable,
		[{ clusters: [clusterOf({ states: { Available: 'True' } })] }, notServedAtAll],
		{
			name: 'the control plane is unavailable',
			given: {
				clusters: [
					clusterOf({ states: { Available: ['False', 'NotAvailable', 'see'], ControlPlaneAvailable: 'False' } }),
				],
			},
			findings: [
				{
					severity: 'error',
					message: /Cluster\/fleet\/prod is not available: ControlPlaneAvailable: NotAvailable, see/,
				},
			],
		},
		{
			name: 'an older condition fails',
			given: { clusters: [clusterOf({ contract: 'v1beta1', states: { Ready: ['False/Error', 'X', 'old'] } })] },
			findings: [{ severity: 'error', message: /prod is not available: X, old/ }],
		},
	),
	scene(
		workloadUnreachable,
		[{ clusters: [clusterOf({ states: { RemoteConnectionProbe: 'True' } })], machines: three }],
		{
			name: 'the probe fails',
			given: { clusters: [clusterOf({ states: { RemoteConnectionProbe: ['False', 'ProbeFailed', 'no response'] } })] },
			findings: [{ severity: 'error', message: /is not reachable: ProbeFailed, no response/ }],
		},
	),
	scene(
		paused,
		[
			{ clusters: [clusterOf()] },
			{
				clusters: [clusterOf({ spec: { paused: true }, status: { conditions: conditionsAs({ Paused: 'True' }, 5) } })],
			},
		],
		{
			name: 'a Cluster stays paused',
			given: {
				clusters: [
					clusterOf({ spec: { paused: true }, status: { conditions: conditionsAs({ Paused: 'True' }, 500) } }),
				],
			},
			findings: [
				{ severity: 'warning', message: /paused since/, anchor: 'Cluster.cluster.x-k8s.io/fleet/prod spec.paused' },
			],
		},
	),
	scene(deletionStuck, [{ clusters: [clusterOf()], machines: three }], {
		name: 'a drain does not end',
		given: {
			clusters: [clusterOf()],
			machines: [
				of('Machine', 'w-1', { meta: deleted, states: { Deleting: ['True', 'DrainingNode', 'Pods blocked'] } }),
			],
		},
		findings: [{ severity: 'warning', message: /since.*DrainingNode, Pods blocked/ }],
	}),
	scene(
		drainBlocked,
		[{ machines: [worker], nodes: [nodeOf('w-1')], pods: [guarded], podDisruptionBudgets: [budget] }],
		{
			name: 'a budget allows no eviction',
			given: {
				machines: [of('Machine', 'w-1', { meta: deleted, status: { nodeRef: { name: 'w-1' } } })],
				nodes: [nodeOf('w-1')],
				pods: [guarded],
				podDisruptionBudgets: [budget],
			},
			findings: [{ severity: 'error', message: /PodDisruptionBudget\/default\/web.*Machine\/fleet\/w-1/ }],
		},
	),
	scene(
		topologyNotReconciled,
		[{ clusters: [clusterOf({ states: { TopologyReconciled: 'True' } })] }],
		{
			name: 'a hook holds it back',
			given: { clusters: [clusterOf({ states: { TopologyReconciled: ['False', 'LifecycleHookBlocking'] } })] },
			findings: [{ severity: 'info', message: /LifecycleHookBlocking/ }],
		},
		{
			name: 'its class is outdated',
			given: { clusters: [clusterOf({ states: { TopologyReconciled: ['False', 'ClusterClassNotReconciled'] } })] },
			findings: [{ severity: 'warning', message: /ClusterClassNotReconciled/ }],
		},
		{
			name: 'a patch fails',
			given: { clusters: [clusterOf({ states: { TopologyReconciled: ['False', 'ReconcileFailed', 'bad patch'] } })] },
			findings: [{ severity: 'error', message: /ReconcileFailed, bad patch/ }],
		},
	),
	scene(
		etcdUnhealthy,
		[{ kubeadmControlPlanes: [of('KubeadmControlPlane', 'prod-cp', { states: { EtcdClusterHealthy: 'True' } })] }],
		{
			name: 'a member has no quorum',
			given: {
				kubeadmControlPlanes: [
					of('KubeadmControlPlane', 'prod-cp', {
						states: { EtcdClusterHealthy: ['False', 'NotHealthy', 'cp-2 has no quorum'] },
					}),
				],
			},
			findings: [{ severity: 'error', message: /The etcd.*NotHealthy/ }],
		},
	),
	scene(controlPlaneUnhealthy, [{ kubeadmControlPlanes: [controlPlane], machines: three }], {
		name: 'the scheduler crashes',
		given: {
			kubeadmControlPlanes: [controlPlane],
			machines: [cpMachine('cp-1', { SchedulerPodHealthy: ['False', 'PodFailed', 'crash'] })],
		},
		findings: [{ severity: 'error', message: /SchedulerPodHealthy is False: PodFailed, crash/ }],
	}),
	scene(membersAndMachinesDiffer, [{ kubeadmControlPlanes: [controlPlane], machines: three }], {
		name: 'the lists differ',
		given: {
			kubeadmControlPlanes: [
				of('KubeadmControlPlane', 'prod-cp', {
					states: {
						Available: [
							'False',
							'NotAvailable',
							'* The list of etcd members does not match the list of Machines and Nodes',
						],
					},
				}),
			],
		},
		findings: [{ severity: 'error', message: /does not match the list/ }],
	}),
	scene(
		controlPlaneHeldBack,
		[
			{
				kubeadmControlPlanes: [controlPlane],
				kubeEvents: [kubeEventOf('ControlPlaneUnhealthy', controlPlane, 'Waiting')],
			},
		],
		{
			name: 'preflight checks fail',
			given: {
				kubeadmControlPlanes: [of('KubeadmControlPlane', 'prod-cp', { states: { ScalingUp: 'True' } })],
				kubeEvents: [
					kubeEventOf('ControlPlaneUnhealthy', controlPlane, 'Waiting for control plane to pass preflight checks'),
				],
			},
			findings: [{ severity: 'warning', message: /is blocked: Waiting for control plane to/ }],
		},
	),
	scene(remediationBlocked, [{ kubeadmControlPlanes: [controlPlane], machines: three }], {
		name: 'quorum would be lost',
		given: {
			kubeadmControlPlanes: [controlPlane],
			machines: [cpMachine('cp-1', unwell), cpMachine('cp-2', { EtcdMemberHealthy: 'False' }), cpMachine('cp-3', well)],
		},
		findings: [
			{
				severity: 'warning',
				message: /to be replaced.*etcd keeps quorum without.*1 of the other 2/,
				anchor: 'KubeadmControlPlane.controlplane.cluster.x-k8s.io/fleet/prod-cp spec.replicas',
			},
		],
	}),
	scene(remediationDeadlock, [{ kubeadmControlPlanes: [controlPlane], machines: three }], {
		name: 'leadership cannot move',
		given: {
			kubeadmControlPlanes: [controlPlane],
			machines: [
				cpMachine('cp-1', {
					...unwell,
					OwnerRemediated: ['False', 'RemediationFailed', 'failed to move etcd leader'],
				}),
				...three.slice(1),
			],
		},
		findings: [{ severity: 'error', message: /etcd.*cannot be moved/ }],
	}),
	scene(healthCheckSuspended, [{ machineHealthChecks: [healthCheckOf('a', { RemediationAllowed: 'True' })] }], {
		name: 'too many Machines are unhealthy',
		given: {
			machineHealthChecks: [healthCheckOf('a', { RemediationAllowed: ['False', 'TooManyUnhealthy', '3 of 4'] })],
			machines: [of('Machine', 'w-1', { meta: { labels: { pool: 'w' } }, states: { HealthCheckSucceeded: 'False' } })],
		},
		findings: [
			{
				severity: 'warning',
				message: /TooManyUnhealthy, 3 of 4/,
				anchor: 'MachineHealthCheck.cluster.x-k8s.io/fleet/a spec.remediation.triggerIf.unhealthyLessThanOrEqualTo',
			},
		],
	}),
	scene(
		healthCheckSelection,
		[{ machineHealthChecks: [healthCheckOf('a')], machines: [worker] }],
		{
			name: 'nothing is selected',
			given: { machineHealthChecks: [healthCheckOf('a', {}, { matchLabels: { pool: 'none' } })], machines: [worker] },
			findings: [
				{
					severity: 'warning',
					message: /a selects no Machine/,
					anchor: 'MachineHealthCheck.cluster.x-k8s.io/fleet/a spec.selector',
				},
			],
		},
		{
			name: 'a Machine is selected twice',
			given: { machineHealthChecks: [healthCheckOf('a'), healthCheckOf('b')], machines: [worker] },
			findings: [{ severity: 'warning', message: /1 Machine is.*a, b/ }],
		},
	),
	scene(machineWithoutNode, [{ machines: [worker, of('Machine', 'new', { meta: { creationTimestamp: ago(5) } })] }], {
		name: 'no host is free',
		given: {
			machines: [
				of('Machine', 'w-2', {
					states: { InfrastructureReady: ['False', 'NoHost', 'none free'] },
					status: { phase: 'Provisioning' },
					meta: { creationTimestamp: ago(60) },
				}),
			],
		},
		findings: [
			{ severity: 'error', message: /has no node yet.*in phase Provisioning: InfrastructureReady: NoHost, none free/ },
		],
	}),
	scene(machineNodeUnhealthy, [{ machines: [worker] }], {
		name: 'the kubelet stopped',
		given: {
			machines: [
				of('Machine', 'w-1', {
					states: { NodeHealthy: ['False', 'NodeNotHealthy', 'kubelet stopped'] },
					status: { nodeRef: { name: 'w-1' } },
				}),
			],
		},
		findings: [{ severity: 'error', message: /Node w-1 of.*NodeNotHealthy, kubelet stopped/ }],
	}),
	scene(
		machineRolloutStuck,
		[
			{
				kubeadmControlPlanes: [controlPlane],
				machineDeployments: [
					of('MachineDeployment', 'md', { status: { conditions: conditionsAs({ RollingOut: 'True' }, 5) } }),
				],
			},
		],
		{
			name: 'a rollout takes hours',
			given: {
				machineDeployments: [
					of('MachineDeployment', 'md', {
						status: { conditions: conditionsAs({ RollingOut: ['True', 'RollingOut', '1 of 3'] }, 500) },
					}),
				],
			},
			findings: [{ severity: 'warning', message: /RollingOut.*since.*1 of 3/ }],
		},
	),
	scene(inPlaceUpdateFailed, [{ machines: three }], {
		name: 'an update failed',
		given: { machines: [cpMachine('cp-1', { Updating: ['False', 'InPlaceUpdateFailed', 'x'] })] },
		findings: [{ severity: 'error', message: /failed: InPlaceUpdateFailed, x/ }],
	}),
	scene(controlPlaneReplicas, [{ kubeadmControlPlanes: [controlPlane] }], {
		name: 'there are four Machines',
		given: { kubeadmControlPlanes: [of('KubeadmControlPlane', 'prod-cp', { spec: { replicas: 4 } })] },
		findings: [
			{
				severity: 'warning',
				message: /has 4 Machines/,
				anchor: 'KubeadmControlPlane.controlplane.cluster.x-k8s.io/fleet/prod-cp spec.replicas',
			},
		],
	}),
	scene(oldContract, [{ customResourceDefinitions: [widget] }], {
		name: 'a provider has only v1beta1',
		given: { customResourceDefinitions: [definitionOf('Gadget', 'gadgets', infraGroup, both)] },
		findings: [{ severity: 'warning', message: /Provider infrastructure-other.*the contract v1beta1/ }],
	}),
	scene(providerMissing, [{ clusters: [withWidget], customResourceDefinitions: [widget] }], {
		name: 'a kind is not installed',
		given: { clusters: [withWidget], customResourceDefinitions: [] },
		findings: [
			{
				severity: 'error',
				message: /refers to.*Widget.*other\.cluster\.x-k8s\.io/,
				anchor: 'Cluster.cluster.x-k8s.io/fleet/prod spec.infrastructureRef.kind',
			},
		],
	}),
	scene(controllersDown, [{ deployments: [controllerOfProvider(1)] }], {
		name: 'no controller pod is ready',
		given: { deployments: [controllerOfProvider(0)] },
		findings: [{ severity: 'error', message: /capi-controller-manager has 0 of 1 pod ready/ }],
	}),
	scene(
		machineOrphaned,
		[{ clusters: [clusterOf()], machines: three }],
		{
			name: 'it has no controller',
			given: { clusters: [clusterOf()], machines: [worker] },
			findings: [{ severity: 'warning', message: /w-1 has no controller/ }],
		},
		{
			name: 'its Cluster is gone',
			given: { clusters: [], machines: [worker] },
			findings: [{ severity: 'warning', message: /Cluster prod, which/ }],
		},
	),
	scene(
		machineCertificatesExpire,
		[{ machines: [cpMachine('cp-1', {}, { status: { certificatesExpiryDate: '2027-08-20T00:00:00Z' } })] }],
		{
			name: 'one expires within days',
			given: { machines: [cpMachine('cp-1', {}, { status: { certificatesExpiryDate: '2026-08-24T00:00:00Z' } })] },
			findings: [{ severity: 'error', message: /of Machine\/fleet\/cp-1 expires in 3 days/ }],
		},
	),
	scene(
		clusterCertificatesExpire,
		[
			{
				clusters: [clusterOf()],
				secretCertificates: [secretOf('kubeconfig', '2027-07-20T00:00:00Z'), secretOf('ca', '2035-01-01T00:00:00Z')],
			},
		],
		{
			name: 'the kubeconfig expires within weeks',
			given: { clusters: [clusterOf()], secretCertificates: [secretOf('kubeconfig', '2026-09-30T00:00:00Z')] },
			findings: [{ severity: 'warning', message: /certificate in Secret\/fleet\/prod-kubeconfig expires/ }],
		},
	),
	scene(upgradeSkipsMinor, [{ kubeadmControlPlanes: [controlPlane] }], {
		name: 'the target is two versions ahead',
		given: {
			kubeadmControlPlanes: [
				of('KubeadmControlPlane', 'prod-cp', { spec: { version: 'v1.36.0' }, status: { version: 'v1.34.1' } }),
			],
		},
		findings: [
			{
				severity: 'error',
				message: /v1\.36\.0.*runs v1\.34\.1/,
				anchor: 'KubeadmControlPlane.controlplane.cluster.x-k8s.io/fleet/prod-cp spec.version',
			},
		],
	}),
	scene(workloadVersionUnsupported, [{ kubeadmControlPlanes: [controlPlane] }], {
		name: 'the workload cluster is too old',
		given: { kubeadmControlPlanes: [of('KubeadmControlPlane', 'prod-cp', { status: { version: 'v1.29.1' } })] },
		findings: [
			{
				severity: 'warning',
				message: /runs v1\.29\.1.*its management cluster/,
				anchor: 'KubeadmControlPlane.controlplane.cluster.x-k8s.io/fleet/prod-cp spec.version',
			},
		],
	}),
];
