import { labelsOf } from '../nodes.ts';
import { controllerOf } from '../owners.ts';
import { controlPlanePods } from '../pods.ts';
import { subjectOfObject } from '../problem.ts';
import type { Problem, ProblemData } from '../../../model/finding.ts';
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
export interface Sight<Data extends ProblemData = ProblemData> {
	readonly pod: KubeObject;
	readonly key: string;
	readonly detail: string;
	readonly data?: Data;
}

export interface WorkloadSight<Data extends ProblemData = ProblemData> {
	readonly workload: ObjectReference;
	/** `Deployment/shop/web (web-x, web-y)`. */
	readonly label: string;
	/** For the problem: the workload as its subject, all pods concerned, and the data of the first. */
	readonly about: Pick<Problem<Data>, 'subject' | 'pods' | 'data'>;
	readonly key: string;
	readonly detail: string;
}

export function perWorkload<Data extends ProblemData>(sights: readonly Sight<Data>[]): WorkloadSight<Data>[] {
	const groups = Map.groupBy(sights, ({ pod, key }) => `${objectLabel(workloadOf(pod))}|${key}`);
	return [...groups.values()].flatMap(group => {
		const [first] = group;
		return first === undefined ? [] : [sightOf(first, [...new Set(group.map(({ pod }) => pod.metadata.name))])];
	});
}

function sightOf<Data extends ProblemData>(
	{ pod, key, detail, data }: Sight<Data>,
	names: readonly string[],
): WorkloadSight<Data> {
	const workload = workloadOf(pod);
	const few = names.length > 3 ? [...names.slice(0, 3), t('{0} more', names.length - 3)] : names;
	const label = workload.kind === 'Pod' ? objectLabel(workload) : `${objectLabel(workload)} (${few.join(', ')})`;
	return {
		workload,
		label,
		about: { subject: subjectOfObject(workload), pods: names, ...(data && { data }) },
		key,
		detail,
	};
}

/** Excludes control plane pods, which have their own checks. */
export function workloadPods(pods: readonly KubeObject[]): KubeObject[] {
	const system = new Set(controlPlanePods(pods));
	return pods.filter(pod => !system.has(pod));
}
