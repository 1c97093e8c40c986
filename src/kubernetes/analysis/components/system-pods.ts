import { memoize } from '../../../base/memoize.ts';
import { type KubeObject, type Listing } from '../../../model/kubernetes.ts';
import { findDnsPods } from '../dns.ts';
import { controllerOf } from '../owners.ts';
import { isNetworkPlugin } from '../pod-network.ts';
import { componentOf, containerStatusesOf, controlPlanePods, findStart, isRunning, nodeNameOf } from '../pods.ts';
import { isFinished, isPodReady } from '../recovery.ts';
import { inNamespace } from '../selectors.ts';
import { findUnsettledPods } from '../workloads/unsettled-pods.ts';

/** A running pod that the cluster itself needs. */
export interface SystemPod {
	readonly pod: KubeObject;
	readonly program: string;
	readonly container: string;
	readonly startedAt: number;
}

const agentNamespaces = ['kube-system', 'kube-flannel', 'calico-system'];

/** The control plane, the DNS servers, kube-proxy and the agents of the network. Those that are not ready come first. */
export const listSystemPods = memoize((pods: Listing): SystemPod[] => {
	const agents = agentNamespaces
		.flatMap(namespace => inNamespace(pods.objects, namespace))
		.flatMap(pod => {
			const { kind, name = '' } = controllerOf(pod) ?? {};
			return kind === 'DaemonSet' && (name === 'kube-proxy' || isNetworkPlugin(name)) ? toSystemPod(pod, name) : [];
		});
	return [
		...controlPlanePods(pods.objects).flatMap(pod => toSystemPod(pod, componentOf(pod) ?? '')),
		...findDnsPods(pods).flatMap(pod => toSystemPod(pod, 'coredns')),
		...agents,
	].sort((a, b) => Number(isPodReady(a.pod)) - Number(isPodReady(b.pod)));
});

function toSystemPod(pod: KubeObject, program: string): SystemPod[] {
	const running = containerStatusesOf(pod).filter(isRunning);
	const status = running.find(({ name }) => name === program) ?? running[0];
	if (!status || pod.metadata.deletionTimestamp !== undefined) {
		return [];
	}
	const startedAt = findStart(status) || 0;
	return [{ pod, program, container: status.name, startedAt }];
}

/** Of each program, and in all. Quorum defaults. */
const maxInstances = 3;
const maxLogs = 24;

/** The pods whose logs a diagnosis reads. Those on a node where another pod fails go first. */
export function chooseSystemLogs(pods: Listing): SystemPod[] {
	const failing = findUnsettledPods(pods.objects).filter(pod => !isPodReady(pod) && !isFinished(pod));
	const troubled = new Set(failing.map(nodeNameOf));
	const rank = ({ pod }: SystemPod): number => (troubled.has(nodeNameOf(pod)) ? 0 : 1);
	const all = listSystemPods(pods).toSorted((a, b) => rank(a) - rank(b));
	const chosen = [...Map.groupBy(all, ({ program }) => program).values()].flatMap(alike =>
		alike.slice(0, maxInstances),
	);
	// Only a request for a log shows whether a kubelet serves any.
	const covered = new Set(chosen.map(({ pod }) => nodeNameOf(pod)));
	const ofOtherNodes = [...Map.groupBy(all, ({ pod }) => nodeNameOf(pod))].flatMap(([node, onNode]) =>
		covered.has(node) ? [] : onNode.slice(0, 1),
	);
	return [...chosen, ...ofOtherNodes].slice(0, maxLogs);
}
