import { memoize } from '../../base/memoize.ts';
import { keyOf, lookUp, topWorkload } from '../../kubernetes/analysis/lookup.ts';
import { controlPlanePods, phaseOf } from '../../kubernetes/analysis/pods.ts';
import { workloadOf } from '../../kubernetes/analysis/workloads/workloads.ts';
import type { Finding } from '../../model/finding.ts';
import type { KubeObject, Listing, ObjectReference } from '../../model/kubernetes.ts';
import { isPodReady } from './pod-rows.ts';
import { decideMark, type Mark } from './rows.ts';
import type { Seen } from './seen.ts';

interface Workload {
	readonly key: string;
	readonly owner: ObjectReference;
	/** Without those that have succeeded. */
	readonly pods: readonly KubeObject[];
	/** Without those that have ended, which stay until they are deleted. */
	readonly unready: readonly KubeObject[];
	readonly problems: readonly Finding[];
}

export interface JudgedWorkload extends Workload {
	readonly mark: Mark;
}

const ownerKinds = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']);

/** Also those that have a finding and no pod. */
export function listWorkloads(pods: Listing, seen: Seen): JudgedWorkload[] {
	const named = seen.problems.flatMap((problem): Workload[] => {
		const owner = findOwnerOfProblem(problem, seen);
		return owner ? [{ key: keyOf(owner), owner, pods: [], unready: [], problems: [problem] }] : [];
	});
	const findTop = (owner: ObjectReference): ObjectReference => {
		const { kind, name } = owner.kind === 'Job' || owner.kind === 'ReplicaSet' ? topWorkload(seen.facts, owner) : owner;
		return kind === owner.kind ? owner : { ...owner, kind, name };
	};
	const byTop = Map.groupBy([...groupByOwner(pods), ...named], ({ key, owner }) => {
		const top = findTop(owner);
		return top === owner ? key : keyOf(top);
	});
	return [...byTop].flatMap(([key, parts]) => {
		const [first] = parts;
		const own = parts.flatMap(part => part.pods);
		const unready = parts.flatMap(part => part.unready);
		const problems = parts.flatMap(part => part.problems);
		const isOver = problems.length === 0 && own.every(hasFailed);
		const mark = decideMark(problems, unready.length === 0);
		return first && !isOver ? [{ key, owner: findTop(first.owner), pods: own, unready, problems, mark }] : [];
	});
}

function findOwnerOfProblem({ subject, pods }: Finding, { facts }: Seen): ObjectReference | undefined {
	if (subject.kind !== 'object') {
		return undefined;
	}
	const { kind: _, kindName: kind, ...rest } = subject;
	if (kind !== 'Pod') {
		return ownerKinds.has(kind) || pods ? { ...rest, kind } : undefined;
	}
	const pod = lookUp(facts, { ...rest, kind });
	return pod && controlPlanePods([pod]).length === 0 ? findOwner(pod).owner : undefined;
}

const findOwner = memoize((pod: KubeObject) => {
	const owner = workloadOf(pod);
	return { pod, owner, key: keyOf(owner), isUnready: !isPodReady(pod) && !hasFailed(pod) };
});

/** Sorted by namespace and name. */
const groupByOwner = memoize((pods: Listing): Workload[] => {
	const left = new Set(controlPlanePods(pods.objects));
	const placed = pods.objects.filter(pod => !left.has(pod) && phaseOf(pod) !== 'Succeeded').map(pod => findOwner(pod));
	const compare = (a = '', b = '') => Number(a > b) - Number(a < b);
	return [...Map.groupBy(placed, ({ key }) => key)]
		.flatMap(([key, own]) => {
			const unready = own.filter(({ isUnready }) => isUnready).map(({ pod }) => pod);
			return own[0] ? [{ key, owner: own[0].owner, pods: own.map(({ pod }) => pod), unready, problems: [] }] : [];
		})
		.sort(({ owner: a }, { owner: b }) => compare(a.namespace, b.namespace) || compare(a.name, b.name));
});

export function hasFailed(pod: KubeObject): boolean {
	return phaseOf(pod) === 'Failed';
}
