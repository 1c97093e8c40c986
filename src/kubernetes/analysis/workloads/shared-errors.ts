import { memoize } from '../../../base/memoize.ts';
import { textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { templateOf } from '../../events/template.ts';
import { keyOf, type Lists } from '../lookup.ts';
import { silenceMs } from './silent-workloads.ts';
import { stallsOf } from './stalls.ts';
import { isOlder } from '../time.ts';
import { workloadOf } from './workloads.ts';

/** Pods of several workloads that the kubelet cannot start, for the same reason. */
export interface SharedError {
	/** The error of the first pod. */
	readonly message: string;
	readonly pods: readonly KubeObject[];
}

/** A volume that is still being attached or detached reports such errors for minutes, also in a sound cluster. */
const ofWaiting = /Multi-Attach|timed out waiting|DeadlineExceeded|already exists|not attached|VolumesInUse|not found/i;

/** One workload can be slow. If several meet the same error for a while, none of them is the reason. */
export const sharedErrorsOf = memoize((facts: Lists & { readonly now: number }): readonly SharedError[] => {
	const lasting = stallsOf(facts).filter(
		({ pod, stage, message }) =>
			(stage === 'volume' || stage === 'sandbox') &&
			!ofWaiting.test(message) &&
			isOlder(facts.now, textOf(pod, 'status', 'startTime') ?? pod.metadata.creationTimestamp, silenceMs),
	);
	const alike = Map.groupBy(lasting, ({ message }) => templateOf(message).replace(/"[^"]*"|\/\S+/g, ''));
	return [...alike.values()].flatMap(all => {
		const pods = all.map(({ pod }) => pod);
		return all[0] && isOfSeveralWorkloads(pods) ? [{ message: all[0].message, pods }] : [];
	});
});

export function isOfSeveralWorkloads(pods: readonly KubeObject[]): boolean {
	return new Set(pods.map(pod => keyOf(workloadOf(pod)))).size > 1;
}
