import { controlPlaneOf } from '../../kubernetes/analysis/control-plane.ts';
import { etcdPodsIn, type EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { PartState } from '../../model/control-plane.ts';
import type { Facts } from '../../model/facts.ts';
import { sameUrl, type MemberSummary } from '../../model/members.ts';
import type { ClusterState } from '../clusters/cluster.ts';

/** The members that etcd reports, and the etcd pods that are none of them. Sorted, so that rows keep their place. */
export function membersOf({ members, facts }: Pick<ClusterState, 'members' | 'facts'>): MemberSummary[] {
	const pods = etcdPodsIn(facts.pods?.objects ?? []);
	const named = members.map(member => ({ ...member, name: member.name || (podAmong(pods, member)?.memberName ?? '') }));
	const known = new Set(members.map(member => podAmong(pods, member)));
	const further = pods
		.filter(pod => !known.has(pod))
		.map(
			({ memberName: name, clientUrl: endpoint }) =>
				({ id: '', name, endpoint, role: 'unknown', reachable: false, asked: false }) as const,
		);
	const labelOf = ({ name, endpoint }: MemberSummary) => name || endpoint;
	return [...named, ...further].sort((a, b) => labelOf(a).localeCompare(labelOf(b), 'en', { numeric: true }));
}

export function podOf(member: MemberSummary, { pods }: Partial<Facts>): EtcdPod | undefined {
	return podAmong(etcdPodsIn(pods?.objects ?? []), member);
}

function podAmong(pods: readonly EtcdPod[], { name, endpoint }: MemberSummary): EtcdPod | undefined {
	return pods.find(pod => pod.memberName === name) ?? pods.find(pod => sameUrl(pod.clientUrl, endpoint));
}

/** The state of the pod of a member, as the page draws it. */
export function podStateOf(member: MemberSummary, facts: Partial<Facts>): PartState | undefined {
	const name = podOf(member, facts)?.name;
	const components = name === undefined ? [] : (controlPlaneOf(facts)?.nodes.flatMap(node => node.components) ?? []);
	return components.find(component => component.member?.name === name);
}
