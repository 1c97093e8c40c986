import { labelsOf } from '../nodes.ts';
import { controllerOf } from '../owners.ts';
import { controlPlanePods } from '../pods.ts';
import { subjectOfObject } from '../problem.ts';
import type { Problem } from '../../../model/finding.ts';
import { type KubeObject, objectLabel, type ObjectReference, referenceOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The workload of a pod, from the pod alone: for a Deployment's ReplicaSet, the name without its hash. */
export function workloadOf(pod: KubeObject): ObjectReference {
	const owner = controllerOf(pod);
	// A static pod is its own workload.
	if (owner === undefined || owner.kind === 'Node') {
		return referenceOf(pod);
	}
	const { namespace } = pod.metadata;
	const hash = labelsOf(pod)['pod-template-hash'];
	const isOfDeployment = owner.kind === 'ReplicaSet' && hash !== undefined && owner.name.endsWith(`-${hash}`);
	return {
		apiVersion: owner.apiVersion,
		kind: isOfDeployment ? 'Deployment' : owner.kind,
		...(namespace !== undefined && { namespace }),
		name: isOfDeployment ? owner.name.slice(0, -hash.length - 1) : owner.name,
	};
}

/** An observation about a pod; those with the same key are one problem of the workload. */
export interface Sight {
	readonly pod: KubeObject;
	readonly key: string;
	readonly detail: string;
}

export interface WorkloadSight {
	readonly workload: ObjectReference;
	/** `Deployment/shop/web (web-x, web-y)`. */
	readonly label: string;
	/** For the problem: the workload as its subject, and all pods concerned. */
	readonly about: Pick<Problem, 'subject' | 'pods'>;
	readonly key: string;
	readonly detail: string;
}

export function perWorkload(sights: readonly Sight[]): WorkloadSight[] {
	const groups = Map.groupBy(sights, ({ pod, key }) => `${objectLabel(workloadOf(pod))}|${key}`);
	return [...groups.values()].flatMap(group => {
		const [first] = group;
		return first === undefined ? [] : [sightOf(first, [...new Set(group.map(({ pod }) => pod.metadata.name))])];
	});
}

function sightOf({ pod, key, detail }: Sight, names: readonly string[]): WorkloadSight {
	const workload = workloadOf(pod);
	const few = names.length > 3 ? [...names.slice(0, 3), t('{0} more', names.length - 3)] : names;
	const label = workload.kind === 'Pod' ? objectLabel(workload) : `${objectLabel(workload)} (${few.join(', ')})`;
	return { workload, label, about: { subject: subjectOfObject(workload), pods: names }, key, detail };
}

/** Excludes control plane pods, which have their own checks. */
export function workloadPods(pods: readonly KubeObject[]): KubeObject[] {
	const system = new Set(controlPlanePods(pods));
	return pods.filter(pod => !system.has(pod));
}
