import type { Machine } from '../../../host/analysis/machine.ts';
import type { ClusterView } from '../../../host/reasons/explain-running.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import type { HostComponent } from '../../../model/host.ts';
import { conditionOf, type KubeObject } from '../../../model/kubernetes.ts';
import { eventsOf } from '../../events/events.ts';
import { lookUp } from '../lookup.ts';
import { containerStatusesOf, findStart, type ContainerStatus } from '../pods.ts';
import { acceptsWrites } from '../state.ts';

/** Quorum default: a component that has started renews its lease, or becomes ready, within this time. */
const workingMs = 30_000;
/** After 25 events about an object, the kubelet reports one in five minutes. */
const eventMs = 600_000;
/** The status of a pod has whole seconds, and its container starts before its process. */
const sameStartMs = 5000;

/** What the objects of the cluster show about a component of a host. */
export function viewFromCluster(
	one: HostComponent,
	{ name, state }: Machine,
	facts: Partial<Facts>,
	findings: readonly Finding[],
): ClusterView {
	const { component, process } = one;
	const node = state.nodeName ?? name;
	const pod = lookUp(facts, { kind: 'Pod', namespace: 'kube-system', name: `${component}-${node}` });
	const events = pod ? listPodWarnings(pod, facts) : [];
	if (!process || state.now - process.startedAt < workingMs || !acceptsWrites(facts)) {
		return { events };
	}
	const findMessage = (check: Finding['check'], object: string | undefined): string | undefined =>
		findings.find(each => each.check === check && each.subject.kind === 'object' && each.subject.name === object)
			?.message;
	if (component === 'kubelet') {
		const own = lookUp(facts, { kind: 'Node', name: node });
		const isSilent = own && conditionOf(own, 'Ready')?.status === 'Unknown';
		return { events, idle: findMessage(isSilent ? 'kubernetes/node-not-ready' : 'kubernetes/node-lease-stale', node) };
	}
	const isThisRun = (status: ContainerStatus): boolean => Math.abs(findStart(status) - process.startedAt) < sameStartMs;
	const isUnready = pod !== undefined && containerStatusesOf(pod).some(each => !each.ready && isThisRun(each));
	// The probes of the others are asked on the host, which is more recent.
	const unready =
		isUnready && component === 'kube-scheduler'
			? findMessage('kubernetes/control-plane-pod-not-ready', pod.metadata.name)
			: undefined;
	return { events, isUnready, idle: findMessage('kubernetes/leader-lost', component) ?? unready };
}

/** The messages of the recent events that show a failure of a static pod, oldest first. Events name it by another UID. */
export function listPodWarnings({ metadata }: KubeObject, { kubeEvents, now = 0 }: Partial<Facts>): string[] {
	const since = Math.max(now - eventMs, Date.parse(metadata.creationTimestamp ?? '') || 0);
	return eventsOf(kubeEvents?.objects ?? [])
		.filter(
			({ object, last }) => object.name === metadata.name && object.namespace === metadata.namespace && last >= since,
		)
		.filter(({ type, reason }) => type === 'Warning' || reason === 'SandboxChanged')
		.toSorted((a, b) => a.last - b.last)
		.map(({ message }) => message);
}
