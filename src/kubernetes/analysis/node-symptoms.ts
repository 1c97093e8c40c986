import { hostOf } from '../../base/hosts.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';
import { textOf, type KubeObject, type Listing, type PodLog } from '../../model/kubernetes.ts';
import { nodeOfMember } from '../../model/members.ts';
import { nodeDownSymptoms, outageSymptoms } from '../../model/symptom-checks.ts';
import { findLastRenewal } from './leases.ts';
import { findByName, lookUp, type Lists, type Named } from './lookup.ts';
import { runsEtcd } from './nodes.ts';
import { readyPodsOf } from './recovery.ts';

/** Checks that also fail if a node, or etcd on it, is down. */
export const nodeSymptoms: readonly CheckId[] = [...outageSymptoms, ...nodeDownSymptoms];

/** Findings about a node, its etcd member, the connections of other members to it, its static pods, or the whole cluster. */
export function aboutNode({ subject, data }: Finding, node: string): boolean {
	switch (subject.kind) {
		case 'cluster':
			return true;
		case 'member':
			return [subject.name, hostOf(subject.endpoint), data?.peer].some(
				name => name === node || (typeof name === 'string' && nodeOfMember(name) === node),
			);
		case 'object':
			return subject.name === node || subject.name.endsWith(`-${node}`) || subject.kindName === 'EndpointSlice';
		default:
			return false;
	}
}

/**
 * The applications among the workloads that lack pods because of these nodes. If a node has etcd, its quorum is the news,
 * unless a workload has no ready pod left.
 */
export function stoppedBy(lists: Lists, nodes: readonly KubeObject[], workloads: readonly Named[]): Named[] {
	const hasEtcd = nodes.some(runsEtcd);
	return workloads.filter(each => {
		const object = lookUp(lists, each);
		const isOfNode = each.kind === 'DaemonSet' || (each.kind === 'Pod' && each.namespace === 'kube-system');
		return !isOfNode && !(hasEtcd && (each.namespace === 'kube-system' || (object && readyPodsOf(object) > 0)));
	});
}

/** The node whose kubelet returned a log. The name of a static pod ends with it. */
export function nodeOfLog({ namespace, pod }: PodLog, pods: Listing | undefined): string {
	const found = pods?.objects.find(({ metadata }) => metadata.name === pod && metadata.namespace === namespace);
	return (found && textOf(found, 'spec', 'nodeName')) ?? pod.replace(/^etcd-/, '');
}

export function findNodeLease({ leases }: Lists, node: string): KubeObject | undefined {
	return leases && findByName(leases, 'kube-node-lease', node);
}

/** When the kubelet last renewed its lease, in milliseconds since 1970; 0 if that is not known. */
export function findLastReport(lists: Lists, node: string): number {
	const lease = findNodeLease(lists, node);
	return findLastRenewal(lease ? [lease] : []);
}

/** With these alarms, etcd rejects all writes. Without access to etcd, only the size that the API server reports stands for one. */
export function explainsAlarm({
	id,
	findings,
}: {
	readonly id?: string;
	readonly findings: readonly Finding[];
}): boolean {
	const isFull = id === 'etcd/space-used-up' && findings.some(({ check }) => check === 'kubernetes/storage-near-quota');
	return isFull || findings.some(({ check }) => check === 'etcd/alarm-nospace' || check === 'etcd/alarm-corrupt');
}
