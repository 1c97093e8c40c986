import { memoize } from '../../base/memoize.ts';
import { finish, yieldToEventLoop } from '../../base/node/yielding.ts';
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

/** Also those that have a finding and no pod. Yields, because there can be tens of thousands of pods. */
export async function listWorkloads(pods: Listing, seen: Seen): Promise<JudgedWorkload[]> {
	const owned = await finish(groupByOwner(pods));
	await yieldToEventLoop();
	const named = seen.problems.flatMap((problem): Workload[] => {
		const owner = findOwnerOfProblem(problem, seen);
		return owner ? [{ key: keyOf(owner), owner, pods: [], unready: [], problems: [problem] }] : [];
	});
	const findTop = (owner: ObjectReference): ObjectReference => {
		const { kind, name } = owner.kind === 'Job' || owner.kind === 'ReplicaSet' ? topWorkload(seen.facts, owner) : owner;
		return kind === owner.kind ? owner : { ...owner, kind, name };
	};
	const byTop = Map.groupBy([...owned, ...named], ({ key, owner }) => {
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
	const isListed = phaseOf(pod) !== 'Succeeded' && controlPlanePods([pod]).length === 0;
	return { owner, key: keyOf(owner), isListed, isUnready: !isPodReady(pod) && !hasFailed(pod) };
});

/** Sorted by namespace and name. */
function* groupByOwner({ objects }: Listing): Generator<void, Workload[]> {
	const groups = new Map<string, Workload & { readonly pods: KubeObject[]; readonly unready: KubeObject[] }>();
	for (const pod of objects) {
		const { key, owner, isListed, isUnready } = findOwner(pod);
		if (isListed) {
			const group = groups.get(key) ?? { key, owner, pods: [], unready: [], problems: [] };
			groups.set(key, group);
			group.pods.push(pod);
			if (isUnready) {
				group.unready.push(pod);
			}
		}
		yield;
	}
	const compare = (a = '', b = '') => Number(a > b) - Number(a < b);
	return [...groups.values()].sort(
		({ owner: a }, { owner: b }) => compare(a.namespace, b.namespace) || compare(a.name, b.name),
	);
}

export function hasFailed(pod: KubeObject): boolean {
	return phaseOf(pod) === 'Failed';
}
