import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { componentOf } from '../../kubernetes/analysis/pods.ts';
import type { Facts, FactSample, From } from '../../model/facts.ts';
import { readApiState, readPodStates, type PodState } from './situation.ts';

/** What has happened to the API server and the pods of the control plane since a diagnosis. */
export interface ControlPlaneChanges {
	/** The API server is in another state now. */
	readonly isApiChanged: boolean;
	/** It was in another state in any poll. */
	readonly wasApiChanged: boolean;
	/** Names of the pods that have failed, restarted, recovered, come or gone. */
	readonly pods: readonly string[];
	/** The members in those pods that have restarted. */
	readonly restartedMembers: readonly From[];
	/** The API server or a pod works again. */
	readonly isRepaired: boolean;
	/** A component without which objects get stuck works again. */
	readonly hasRecovered: boolean;
}

/** `polls` are those since the diagnosis, oldest first; `polled` has all facts of the newest. */
export function findControlPlaneChanges(
	diagnosed: Partial<Facts>,
	polls: readonly FactSample['facts'][],
	polled: Partial<Facts>,
): ControlPlaneChanges {
	const states = polls.flatMap(poll => readApiState(poll) ?? []);
	// A diagnosis of nodes has no response of an API server that is down.
	const [before = states[0], now] = [readApiState(diagnosed), readApiState(polled)];
	const pairs = diagnosed.pods && polled.pods ? pairPods(readPodStates(diagnosed), readPodStates(polled)) : [];
	const restarted = pairs.filter(({ was, is }) => was?.isReady && is?.isReady && was.start !== is.start);
	const turned = pairs.filter(({ was, is }) => was?.isReady !== is?.isReady);
	const restartedPods = etcdPodsIn(restarted.flatMap(({ is }) => is?.pod ?? []));
	const isApiBack = now === 'ready' && before !== 'ready';
	const back = turned.flatMap(({ is }) => (is?.isReady ? is.pod : []));
	return {
		isApiChanged: now !== undefined && now !== before,
		wasApiChanged: states.some(state => state !== before),
		pods: [...restarted, ...turned].map(({ name }) => name),
		restartedMembers: restartedPods.map(({ clientUrl, memberName }) => ({ endpoint: clientUrl, memberName })),
		isRepaired: isApiBack || back.length > 0,
		hasRecovered: isApiBack || back.some(pod => componentOf(pod) !== 'etcd'),
	};
}

interface PodPair {
	readonly name: string;
	readonly was: PodState | undefined;
	readonly is: PodState | undefined;
}

function pairPods(before: readonly PodState[], now: readonly PodState[]): PodPair[] {
	const names = new Set([...before, ...now].map(({ pod }) => pod.metadata.name));
	const findIn = (states: readonly PodState[], name: string) => states.find(({ pod }) => pod.metadata.name === name);
	return [...names].map(name => ({ name, was: findIn(before, name), is: findIn(now, name) }));
}
