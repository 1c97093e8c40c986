import type { KubeObject } from '../model/kubernetes.ts';
import { groupKindOf } from './recreated.ts';

/** Kinds in the order in which they are created. `*` stands for all others, such as custom resources. */
const order = [
	'Namespace CustomResourceDefinition.apiextensions.k8s.io',
	'StorageClass.storage.k8s.io PriorityClass.scheduling.k8s.io RuntimeClass.node.k8s.io PersistentVolume',
	// No pod runs without its isolation.
	'NetworkPolicy.networking.k8s.io',
	// The token controller deletes a token whose account is missing.
	'ServiceAccount',
	// Before the controllers that would generate new ones.
	'Secret ConfigMap PersistentVolumeClaim',
	'Role.rbac.authorization.k8s.io ClusterRole.rbac.authorization.k8s.io',
	'RoleBinding.rbac.authorization.k8s.io ClusterRoleBinding.rbac.authorization.k8s.io',
	'Service',
	'Endpoints EndpointSlice.discovery.k8s.io',
	// A LimitRange would change or reject pods that are older than it, but must apply to new ones.
	'Pod',
	'LimitRange',
	'Deployment.apps StatefulSet.apps DaemonSet.apps ReplicaSet.apps ReplicationController Job.batch CronJob.batch',
	'*',
	// These reject objects: a quota until its usage is counted, the others until their pods run.
	'ResourceQuota APIService.apiregistration.k8s.io',
	'MutatingWebhookConfiguration.admissionregistration.k8s.io ValidatingWebhookConfiguration.admissionregistration.k8s.io',
];
const ranks = new Map(order.flatMap((kinds, rank) => kinds.split(' ').map(kind => [kind, rank])));

/** Objects with a lower rank are created first. */
export function creationRank(object: Pick<KubeObject, 'apiVersion' | 'kind'> | undefined): number {
	return ranks.get(object ? groupKindOf(object) : '*') ?? ranks.get('*') ?? 0;
}
