import { memoize } from '../../../base/memoize.ts';
import {
	conditionOf,
	covers,
	coversInDetail,
	isWhole,
	itemsOf,
	jsonEntriesOf,
	numberOf,
	textOf,
	type KubeObject,
} from '../../../model/kubernetes.ts';
import { eventsOf } from '../../events/events.ts';
import { keyOf, topWorkload, type Lists } from '../lookup.ts';
import { containerStatusesOf, findStart } from '../pods.ts';
import { isPodReady } from '../recovery.ts';
import { refusalsOf } from './refusals.ts';
import { isOlder } from '../time.ts';
import { findRunningWorkload } from './unsettled-pods.ts';
import { workloadOf } from './workloads.ts';
import { inNamespace } from '../selectors.ts';

/** Quorum default: far longer than a controller takes to act, or a probe to succeed again after one slow response. */
export const silenceMs = 30_000;

/** Whether a pod was ready, has failed its probe for a while, and its workload has no other pod that is ready. */
export function isLastToDropOut(pod: KubeObject, pods: readonly KubeObject[], now: number): boolean {
	const since = conditionOf(pod, 'Ready')?.lastTransitionTime ?? '';
	const workload = workloadOf(pod);
	// A pod that was never ready has had the condition since before its containers started.
	const wasReady = containerStatusesOf(pod).some(
		status => !status.ready && findStart(status) + 2000 < Date.parse(since),
	);
	return (
		wasReady &&
		/^(?:Deployment|StatefulSet|DaemonSet)$/.test(workload.kind) &&
		isOlder(now, since, silenceMs) &&
		!servedWorkloadsOf(inNamespace(pods, pod.metadata.namespace)).has(keyOf(workload))
	);
}

const servedWorkloadsOf = memoize(
	(pods: readonly KubeObject[]) => new Set(pods.filter(isPodReady).map(pod => keyOf(workloadOf(pod)))),
);

/** The pods of a workload are usually next to each other in a list, so few are repeated. */
const findRunningWorkloads = memoize((pods: readonly KubeObject[]) =>
	pods
		.map(pod => findRunningWorkload(pod))
		.filter(each => each !== undefined)
		.filter(({ kind, namespace, name }, index, all) => {
			const before = all[index - 1];
			return name !== before?.name || namespace !== before.namespace || kind !== before.kind;
		}),
);

/** Deployments without any pod, although no pod was rejected and nothing has happened to them for a while. */
export function deploymentsWithoutPods(lists: Lists, now: number): KubeObject[] {
	const { deployments, pods, kubeEvents } = lists;
	if (!deployments || !pods || !kubeEvents || deployments.cached || pods.cached) {
		return [];
	}
	const active = new Set(refusalsOf(lists).map(({ workload }) => keyOf(workload)));
	const addOwners = (namespace: string | undefined, name: string): void => {
		// The name of a ReplicaSet or a pod begins with that of its Deployment, also after the object is gone.
		const parts = name.split('-');
		for (const cut of [0, 1, 2]) {
			active.add(keyOf({ kind: 'Deployment', namespace, name: parts.slice(0, parts.length - cut).join('-') }));
		}
	};
	for (const workload of findRunningWorkloads(pods.objects)) {
		active.add(keyOf(topWorkload(lists, workload)));
	}
	const idle = deployments.objects.filter(each => !active.has(keyOf(each)));
	for (const { object, last } of idle.length > 0 ? eventsOf(kubeEvents.objects) : []) {
		if (now - last < silenceMs) {
			addOwners(object.namespace, object.name);
		}
	}
	return idle.filter(
		each =>
			(numberOf(each, 'spec', 'replicas') ?? 1) > 0 &&
			each.metadata.deletionTimestamp === undefined &&
			coversInDetail(pods, each.metadata.namespace) &&
			covers(kubeEvents, each.metadata.namespace) &&
			(isUnobserved(each) ? isOlder(now, each.metadata.creationTimestamp, silenceMs) : isProgressing(each)) &&
			!active.has(keyOf(each)) &&
			itemsOf(each, 'status', 'conditions').every(one => isOlder(now, textOf(one, 'lastUpdateTime'), silenceMs)),
	);
}

/** Its controller has never written a status. */
export function isUnobserved(deployment: KubeObject): boolean {
	return (
		isWhole(deployment) &&
		deployment.metadata.generation !== undefined &&
		jsonEntriesOf(deployment, 'status').length === 0
	);
}

function isProgressing(deployment: KubeObject): boolean {
	return (
		numberOf(deployment, 'status', 'observedGeneration') === (deployment.metadata.generation ?? 1) &&
		conditionOf(deployment, 'Progressing')?.status === 'True'
	);
}
