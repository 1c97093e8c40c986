import { t } from '../../../base/localize.ts';
import { kindAndName } from '../../../kubernetes/analysis/managers/manager-words.ts';
import type { OpenCluster } from '../../../kubernetes/client/open-cluster.ts';
import type { ObjectChange } from '../../../model/changes/object-change.ts';
import { kubernetesResources } from '../../../model/kubernetes-resources.ts';
import { fieldOf, itemsOf, numberOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { Seen } from '../../executor.ts';
import { LiveObjects } from './live-objects.ts';

/** Whether the controllers have acted on a changed Service, Deployment or DaemonSet, and its pods are ready. */
export async function readResult({ object }: ObjectChange, cluster: OpenCluster, signal: AbortSignal): Promise<Seen> {
	const name = kindAndName(object);
	const found = await new LiveObjects(cluster.client, signal).read(object);
	if (!found) {
		return { holds: false, reported: t('{0} was deleted or replaced meanwhile.', name) };
	}
	if (object.kind !== 'Service') {
		return judgeRollout(found, name);
	}
	const query = { namespace: object.namespace ?? '', labelSelector: `kubernetes.io/service-name=${object.name}` };
	const slices = await cluster.lists.all(kubernetesResources.endpointSlices, signal, query);
	return slices.objects.some(slice => serves(slice, found))
		? { holds: true, reported: t('{0} has ready endpoints.', name) }
		: { holds: false, reported: t('{0} has no ready endpoints for its ports yet.', name) };
}

/** A slice keeps the former port until its controller has seen the change. */
function serves(slice: KubeObject, service: KubeObject): boolean {
	const hasPorts = itemsOf(service, 'spec', 'ports').every(port =>
		itemsOf(slice, 'ports').some(
			each =>
				(textOf(each, 'name') ?? '') === (textOf(port, 'name') ?? '') &&
				textOf(each, 'protocol') === textOf(port, 'protocol') &&
				[undefined, numberOf(each, 'port')].includes(numberOf(port, 'targetPort')),
		),
	);
	return hasPorts && itemsOf(slice, 'endpoints').some(each => fieldOf(each, 'conditions', 'ready') !== false);
}

/** Source: kubectl rollout status. */
function judgeRollout(workload: KubeObject, name: string): Seen {
	const count = (field: string): number => numberOf(workload, 'status', field) ?? 0;
	if (count('observedGeneration') < (workload.metadata.generation ?? 0)) {
		return { holds: false, reported: t('The controller has not seen the change of {0} yet.', name) };
	}
	const { wanted, all, updated, available } =
		workload.kind === 'Deployment'
			? {
					wanted: numberOf(workload, 'spec', 'replicas') ?? 1,
					all: count('replicas'),
					updated: count('updatedReplicas'),
					available: count('availableReplicas'),
				}
			: {
					wanted: count('desiredNumberScheduled'),
					all: count('currentNumberScheduled'),
					updated: count('updatedNumberScheduled'),
					available: count('numberAvailable'),
				};
	return {
		holds: updated >= Math.max(wanted, all) && available >= wanted,
		reported: t('Pods of {0}: {1} wanted, {2} updated, {3} available.', name, wanted, updated, available),
	};
}
