import { memoize } from '../../../base/memoize.ts';
import { conditionOf, fieldOf, type KubeObject } from '../../../model/kubernetes.ts';
import { containerStatusesOf, phaseOf, type ContainerStatus } from '../pods.ts';
import { isFinished } from '../recovery.ts';
import { workloadOf } from './workloads.ts';

/** Reading this many pods takes about a millisecond. */
const podsPerStep = 200;

/**
 * All pods except those that run and are ready, and whose containers have no error or restart on record. A check for a fault in
 * the status of a pod reads only these, which are usually a few among tens of thousands.
 */
export const findUnsettledPods = memoize((pods: readonly KubeObject[]): readonly KubeObject[] =>
	pods.filter(pod => !isSettled(pod)),
);

/** Cached for each pod, because a watched list changes by a few of them at a time. */
export const findRunningWorkload = memoize((pod: KubeObject) => (isFinished(pod) ? undefined : workloadOf(pod)));

/** Reads each new pod once, in steps, so that the caller can yield to the event loop. */
export function* readingPods(pods: readonly KubeObject[]): Generator<void, void> {
	for (let start = 0; start < pods.length; start += podsPerStep) {
		for (const pod of pods.slice(start, start + podsPerStep)) {
			isSettled(pod);
			findRunningWorkload(pod);
		}
		yield;
	}
}

/** A watched pod stays the same object until it changes. */
const isSettled = memoize(
	(pod: KubeObject): boolean =>
		phaseOf(pod) === 'Running' &&
		pod.metadata.deletionTimestamp === undefined &&
		conditionOf(pod, 'Ready')?.status === 'True' &&
		(conditionOf(pod, 'PodScheduled')?.status ?? 'True') === 'True' &&
		containerStatusesOf(pod).every(hasNoRecord),
);

/** An init container ends in every pod. */
function hasNoRecord({ waiting, ended, restarts, json }: ContainerStatus): boolean {
	const isCompleted = ended?.reason === 'Completed' && ended.message === '' && restarts === 0;
	return !waiting && (!ended || isCompleted) && fieldOf(json, 'allocatedResourcesStatus') === undefined;
}
