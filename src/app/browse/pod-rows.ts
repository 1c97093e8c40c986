import { podRowOf } from '../../backup/pod-row.ts';
import { t } from '../../base/localize.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { containerStatusesOf, nodeNameOf, type ContainerStatus } from '../../kubernetes/analysis/pods.ts';
import { isFinished, isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { readContainerHistory } from '../../kubernetes/analysis/workloads/container-history.ts';
import { conditionOf, referenceOf, type KubeObject } from '../../model/kubernetes.ts';
import { decideMark, joinWords, type Mark, type Row } from './rows.ts';
import { findProblems, type Seen } from './seen.ts';

export { isPodReady };

export function markPod(pod: KubeObject, seen: Seen): Mark {
	return decideMark(findProblems(seen, pod), isPodReady(pod));
}

/** Why a pod is not ready: the status of `kubectl get pods`, unless that hides the reason. */
export function describeUnreadyPod(pod: KubeObject, { facts }: Pick<Seen, 'facts'>): string {
	const node = lookUp(facts, { kind: 'Node', name: nodeNameOf(pod) ?? '' });
	// The last status from such a node can be anything.
	if (node && conditionOf(node, 'Ready')?.status === 'Unknown') {
		return 'NodeNotReady';
	}
	const { status } = podRowOf(pod);
	const scheduled = conditionOf(pod, 'PodScheduled');
	if (status === 'Pending' && scheduled?.status === 'False') {
		return scheduled.reason || status;
	}
	// The status of a crashing container alternates with "Error".
	const isLooping = (each: ContainerStatus): boolean => readContainerHistory(each, facts.now).state === 'crash-loop';
	const crashing = isFinished(pod) ? undefined : containerStatusesOf(pod).find(isLooping);
	if (crashing && status !== 'Terminating') {
		return crashing.ended?.reason === 'OOMKilled' ? 'OOMKilled' : 'CrashLoopBackOff';
	}
	return status === 'Running' ? 'NotReady' : status;
}

export function makePodRow(pod: KubeObject, seen: Seen, name = shortenName(pod), ...more: readonly string[]): Row {
	return makeRow(pod, seen, name, [nodeNameOf(pod), ...more]);
}

/** For the list of its node. */
export function makeLocalPodRow(pod: KubeObject, seen: Seen): Row {
	const { namespace, name } = pod.metadata;
	return { ...makeRow(pod, seen, shortenName(pod), [namespace]), id: `${namespace}/${name}` };
}

/** The hash of its ReplicaSet would push the reason of an unready pod out of sight. */
function shortenName(pod: KubeObject): string {
	const { name, labels } = pod.metadata;
	const hash = labels?.['pod-template-hash'];
	return hash && !isPodReady(pod) ? name.replace(`-${hash}-`, '-…') : name;
}

function makeRow(pod: KubeObject, seen: Seen, label: string, place: readonly (string | undefined)[]): Row {
	const problems = findProblems(seen, pod);
	const restarts = containerStatusesOf(pod).reduce((sum, each) => sum + each.restarts, 0);
	const words = [...place, restarts > 0 && t('{0} {0|restart|restarts}', restarts)];
	return {
		id: pod.metadata.name,
		label,
		description: joinWords(isPodReady(pod) ? problems[0]?.title : describeUnreadyPod(pod, seen), ...words),
		mark: markPod(pod, seen),
		details: [...(label.includes('…') ? [pod.metadata.name] : []), ...problems.map(({ message }) => message)],
		object: referenceOf(pod),
	};
}
