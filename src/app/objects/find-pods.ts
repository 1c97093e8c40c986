import { isNameOnly } from '../../backup/stored-object.ts';
import { findFailingContainer, hasCrashed } from '../../kubernetes/analysis/failing-part.ts';
import { controllerOf } from '../../kubernetes/analysis/owners.ts';
import { phaseOf } from '../../kubernetes/analysis/pods.ts';
import { workloadOf } from '../../kubernetes/analysis/workloads/workloads.ts';
import type { ListQuery } from '../../kubernetes/client/calls.ts';
import { denialOf } from '../../kubernetes/client/lists.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { groupOf } from '../../model/anchor.ts';
import { itemsOf, referenceOf, textOf, type KubeObject, type ObjectReference } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { describeUnreadyPod, isPodReady } from '../browse/pod-rows.ts';

/** What a list needs of a pod. A cluster can have too many to keep them whole. */
export interface PodSummary {
	readonly pod: ObjectReference;
	readonly workload: ObjectReference;
	/** Why it does not work, in the word of Kubernetes; undefined if it works. */
	readonly reason: string | undefined;
	/** Whether its log ends with a crash. */
	readonly hasCrashed: boolean;
	readonly createdAt: string;
	/** The one that fails, or else the one that kubectl would show. */
	readonly container: string;
}

/** The pods of a node, of an owner, of a namespace, or all. Those that crashed are first, then other failing ones. */
export async function findPods(
	{ lists }: ReadableCluster,
	of: ObjectReference | string | undefined,
	signal: AbortSignal,
	now: number = Date.now(),
): Promise<PodSummary[]> {
	const owner = typeof of === 'object' && !isNode(of) ? of : undefined;
	const namespace = typeof of === 'string' ? of : owner?.namespace;
	const query: ListQuery = {
		...(namespace !== undefined && { namespace }),
		...(typeof of === 'object' && isNode(of) && { fieldSelector: `spec.nodeName=${of.name}` }),
	};
	const found: PodSummary[] = [];
	try {
		for await (const { objects } of lists.pages(kubernetesResources.pods, 'v1', query, signal)) {
			objects.filter(pod => !owner || isOwnedBy(pod, owner)).forEach(pod => found.push(summarize(pod, now)));
		}
	} catch (error) {
		throw denialOf(error, 'list', kubernetesResources.pods, namespace);
	}
	const rank = ({ hasCrashed: crashed, reason }: PodSummary) => Number(crashed) + Number(reason !== undefined);
	return found.sort((a, b) => rank(b) - rank(a) || (rank(a) > 0 ? b.createdAt.localeCompare(a.createdAt) : 0));
}

export function isNode({ apiVersion, kind }: ObjectReference): boolean {
	return apiVersion === 'v1' && kind === 'Node';
}

/** From the pod alone. The Job of a CronJob, and the ReplicaSet of a custom kind, have its name and one more part. */
function isOwnedBy(pod: KubeObject, owner: ObjectReference): boolean {
	const controller = controllerOf(pod);
	if ([controller, workloadOf(pod)].some(each => each?.kind === owner.kind && each.name === owner.name)) {
		return true;
	}
	const isNamedAfter = (suffix: RegExp) => controller?.name.replace(suffix, '') === owner.name;
	const isCustom = groupOf(owner.apiVersion).includes('.');
	return owner.kind === 'CronJob'
		? controller?.kind === 'Job' && controller.name !== owner.name && isNamedAfter(/-\d+$/)
		: isCustom && workloadOf(pod).kind === 'ReplicaSet' && isNamedAfter(/-\w+$/);
}

function summarize(pod: KubeObject, now: number): PodSummary {
	const container = findFailingContainer(pod, now);
	const crashed = container !== undefined && hasCrashed(container, now);
	const works = isNameOnly(pod) || (!crashed && (isPodReady(pod) || phaseOf(pod) === 'Succeeded'));
	return {
		pod: referenceOf(pod),
		workload: workloadOf(pod),
		reason: works ? undefined : describeUnreadyPod(pod, { facts: {} }),
		container:
			container?.name ??
			pod.metadata.annotations?.['kubectl.kubernetes.io/default-container'] ??
			textOf(itemsOf(pod, 'spec', 'containers')[0], 'name') ??
			'',
		hasCrashed: crashed,
		createdAt: pod.metadata.creationTimestamp ?? '',
	};
}
