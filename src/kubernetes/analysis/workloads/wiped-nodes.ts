import { hostOf } from '../../../base/hosts.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { componentIn, isRead, machinesOf, podsOf, type Machine } from '../../../host/analysis/machine.ts';
import type { Facts, Member } from '../../../model/facts.ts';
import type { HostState } from '../../../model/host.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { answersOf } from '../../../model/reply.ts';
import { lookUp } from '../lookup.ts';

/** A host without anything that kubeadm writes, which the cluster still lists as a Node, as a member, or as both. */
export interface WipedNode {
	readonly machine: Machine;
	readonly node: KubeObject | undefined;
	readonly member: Member | undefined;
}

export function findWipedNodes(facts: Partial<Facts>): WipedNode[] {
	const { hosts = [], statuses = [], memberLists = [] } = facts;
	return machinesOf(hosts)
		.filter(({ state }) => isBlank(state))
		.flatMap(machine => {
			const { nodeName = machine.name, addresses } = machine.state;
			const member = currentMembers({ statuses, memberLists }).find(
				({ name, peerUrls }) =>
					name === nodeName ||
					peerUrls.map(hostOf).some(host => addresses.includes(host) && !/^127\.|^::1$/.test(host)),
			);
			const node = lookUp(facts, { kind: 'Node', name: nodeName });
			const runsElsewhere = answersOf(statuses).some(({ answer }) => answer.memberId === member?.id);
			return (node ?? member) && !runsElsewhere ? [{ machine, node, member }] : [];
		});
}

function isBlank(state: HostState): boolean {
	const { distribution, isRoot, certificates, kubeconfigs, etcdData } = state;
	const kubelet = componentIn(state, 'kubelet');
	const lacks = (flag: string): boolean =>
		kubelet?.paths.some(({ namedBy, found }) => namedBy === flag && found === 'nothing') === true;
	return (
		distribution === 'kubeadm' &&
		isRoot &&
		isRead(state, 'files') &&
		isRead(state, 'certificates') &&
		lacks('config') &&
		lacks('kubeconfig') &&
		kubelet?.health?.outcome !== 'ok' &&
		certificates.length + kubeconfigs.length === 0 &&
		podsOf(state).every(({ manifests, process }) => manifests.length === 0 && !process) &&
		componentIn(state, 'etcd')?.supervisor !== 'service' &&
		etcdData?.databaseBytes === undefined
	);
}
