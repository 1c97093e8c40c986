import { memoize } from '../../../base/memoize.ts';
import { isRewrittenOften } from '../../../kubernetes/analysis/listed/rewritten-objects.ts';
import { provenNow } from '../../../kubernetes/analysis/time.ts';
import type { Facts } from '../../../model/facts.ts';
import type { ResourceName } from '../../../model/kubernetes-resources.ts';
import { objectLabel, referenceOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { Change, Part } from '../lead-source.ts';

/** The lists whose objects can break others, with their kind. Some lists have only metadata. */
const kinds: readonly (readonly [ResourceName, string])[] = [
	['validatingWebhookConfigurations', 'ValidatingWebhookConfiguration'],
	['mutatingWebhookConfigurations', 'MutatingWebhookConfiguration'],
	['apiServices', 'APIService'],
	['clusterRoles', 'ClusterRole'],
	['clusterRoleBindings', 'ClusterRoleBinding'],
	['roles', 'Role'],
	['roleBindings', 'RoleBinding'],
	['networkPolicies', 'NetworkPolicy'],
	['configMapNames', 'ConfigMap'],
	['secrets', 'Secret'],
	['deployments', 'Deployment'],
	['daemonSets', 'DaemonSet'],
	['services', 'Service'],
	['resourceQuotas', 'ResourceQuota'],
	['limitRanges', 'LimitRange'],
	['flowSchemas', 'FlowSchema'],
	['priorityLevels', 'PriorityLevelConfiguration'],
];

/** An installer creates objects for this long. Quorum default. */
const settlingMs = 60_000;

const groupByNamespace = memoize((objects: readonly KubeObject[]) =>
	Map.groupBy(objects, ({ metadata }) => metadata.namespace),
);

/** The last change of the objects of the cluster, of kube-system, and of the namespace of the lowest broken part. */
export function listObjectChanges(facts: Partial<Facts>, [lowest]: readonly Part[]): Change[] {
	// A change of an object does not stop etcd or what is below it.
	if (lowest && ['host', 'runtime', 'etcd'].includes(lowest.layer)) {
		return [];
	}
	const system = facts.namespaces?.objects.find(({ metadata }) => metadata.name === 'kube-system');
	const setUpAt = (Date.parse(system?.metadata.creationTimestamp ?? '') || 0) + settlingMs;
	const namespaces = [...new Set([undefined, 'kube-system', lowest?.object?.namespace])];
	return kinds.flatMap(([list, kind]) => {
		const byNamespace = groupByNamespace(facts[list]?.objects ?? []);
		return namespaces
			.flatMap(namespace => byNamespace.get(namespace) ?? [])
			.flatMap((object): Change[] => {
				const { lastChange, creationTimestamp } = object.metadata;
				const at = Date.parse(lastChange?.time ?? creationTimestamp ?? '');
				// If this date stands in for the time of collection, its age is not known.
				const isDated = !facts.savedObjects?.isNowEstimated || at < provenNow({ now: 0, ...facts });
				return at > setUpAt && isDated && !isRewrittenOften(object)
					? [{ kind: 'object', name: objectLabel({ ...referenceOf(object), kind }), at, by: lastChange?.manager }]
					: [];
			});
	});
}
