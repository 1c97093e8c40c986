import { conditionOf, type KubeObject, type Listing } from '../../../model/kubernetes.ts';
import { controlPlanePods } from '../pods.ts';
import { listSystemPods } from './system-pods.ts';

/** When a pod of etcd or an API server last became ready, or 0. That ends the failed requests and lost leases before it. */
export function findLastReturn(pods: readonly KubeObject[]): number {
	const servers = ['etcd', 'kube-apiserver'].flatMap(component => controlPlanePods(pods, component));
	const conditions = servers.flatMap(pod => conditionOf(pod, 'Ready') ?? []).filter(({ status }) => status === 'True');
	return Math.max(0, ...conditions.map(({ lastTransitionTime }) => Date.parse(lastTransitionTime) || 0));
}

/** Quorum default: a client retries its lists after up to 60 s, and then waits for the old lease to end. */
const reconnectMs = 120_000;

/** Whether a component was restarted in an outage of all API servers that has only just ended. It then needs time to get its lease. */
export function isReconnecting(pods: Listing, component: string, renewedAt: number, now: number): boolean {
	const listStarts = (name: string): number[] =>
		listSystemPods(pods).flatMap(({ program, startedAt }) => (program === name ? startedAt : []));
	const servers = listStarts('kube-apiserver');
	const backAt = Math.min(...servers);
	const hasWaited = listStarts(component).some(startedAt => renewedAt < startedAt && startedAt <= backAt);
	return servers.length > 0 && hasWaited && now - backAt < reconnectMs;
}
