import { componentIn, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import type { Facts, Member } from '../../../model/facts.ts';
import { quorumOf, sameUrl } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { controlPlanePods, nodeNameOf } from '../pods.ts';
import { etcdPodsIn } from './etcd-pods.ts';

/** A node that has etcd, and usually an API server that uses it. */
export interface StackedNode {
	/** As a host, if it was read. */
	readonly name: string;
	readonly nodeName: string;
	readonly clientUrl: string;
	readonly machine: Machine | undefined;
	readonly hasApiServer: boolean;
	readonly refusals: readonly Refusal[];
}

/** A member has just refused a peer, or was refused by it, because of its cluster ID. */
interface Refusal {
	readonly ownCluster: string;
	readonly peerCluster: string;
	readonly peer: string;
}

export interface SplitBrain {
	/** The cluster of most nodes. */
	readonly clusterId: string;
	readonly others: readonly StackedNode[];
	/** The nodes whose etcd serves clients in another cluster. `member` is their entry in the list of the majority. */
	readonly apart: readonly (StackedNode & { readonly clusterId: string; readonly member: Member | undefined })[];
}

/** Peers try again several times per second. */
const recentMs = 20_000;
const recentLines = 40;

/**
 * Finds nodes that serve other data than a majority that also works. A member that was restored alone knows no peers, so
 * on its node only its log shows the others.
 */
export function findSplitBrain(facts: Partial<Facts>): SplitBrain | undefined {
	const nodes = listNodes(facts).map(node => ({ ...node, ...identifyCluster(node, facts) }));
	const refusals = nodes.flatMap(node => node.refusals);
	const countMembers = (id: string): number =>
		Math.max(
			nodes.filter(node => node.clusterId === id && node.isServing).length,
			new Set(refusals.flatMap(({ peer, peerCluster }) => (peerCluster === id ? [peer] : []))).size,
		);
	const ids = [...nodes.flatMap(node => node.clusterId ?? []), ...refusals.map(({ peerCluster }) => peerCluster)];
	const clusterId = ids.find(id => countMembers(id) >= Math.max(2, quorumOf(nodes.length)));
	if (clusterId === undefined) {
		return undefined;
	}
	const members = answersOf(facts.memberLists ?? []).flatMap(({ answer }) =>
		answer.clusterId === clusterId ? answer.members : [],
	);
	const apart = nodes.flatMap(({ clusterId: own, isServing, ...node }) => {
		const member = members.find(({ clientUrls }) => clientUrls.some(url => sameUrl(url, node.clientUrl)));
		// Otherwise, it is a host of an unrelated cluster.
		const belongs = member !== undefined || node.refusals.some(({ peerCluster }) => peerCluster === clusterId);
		return own !== undefined && own !== clusterId && isServing && belongs ? [{ ...node, clusterId: own, member }] : [];
	});
	const others = nodes.filter(node => apart.every(({ name }) => name !== node.name));
	return apart.length > 0 && nodes.some(node => node.hasApiServer) ? { clusterId, others, apart } : undefined;
}

function identifyCluster(
	{ clientUrl, machine, refusals }: StackedNode,
	{ statuses = [] }: Partial<Facts>,
): { readonly clusterId: string | undefined; readonly isServing: boolean } {
	const status = answersOf(statuses).find(({ endpoint }) => sameUrl(endpoint, clientUrl))?.answer;
	if (status) {
		return { clusterId: status.clusterId, isServing: status.leaderId !== '0' };
	}
	const isServing = machine !== undefined && componentIn(machine.state, 'etcd')?.health?.outcome === 'ok';
	return { clusterId: refusals.at(-1)?.ownCluster, isServing };
}

function listNodes({ hosts = [], pods, podLogs = [], now = 0 }: Partial<Facts>): StackedNode[] {
	const servers = controlPlanePods(pods?.objects ?? [], 'kube-apiserver').map(nodeNameOf);
	const ofHosts = machinesOf(hosts).flatMap((machine): StackedNode[] => {
		const { name, state } = machine;
		const [etcd, nodeName] = [componentIn(state, 'etcd'), state.nodeName ?? state.hostname];
		const [clientUrl = ''] = etcd?.flags['advertise-client-urls']?.split(',') ?? [];
		// Without its manifest, the process only finishes its requests.
		const hasApiServer = (componentIn(state, 'kube-apiserver')?.manifests.length ?? 0) > 0;
		const refusals = readRefusals(etcd?.log?.lines ?? [], state.now);
		return etcd ? [{ name, nodeName, clientUrl, machine, hasApiServer, refusals }] : [];
	});
	const ofPods = etcdPodsIn(pods?.objects ?? []).map(({ name, node, clientUrl }): StackedNode => {
		const refusals = readRefusals(podLogs.find(log => log.pod === name && !log.previous)?.lines ?? [], now);
		return {
			name: node,
			nodeName: node,
			clientUrl,
			machine: undefined,
			hasApiServer: servers.includes(node),
			refusals,
		};
	});
	return [...ofHosts, ...ofPods.filter(pod => ofHosts.every(({ nodeName }) => nodeName !== pod.nodeName))];
}

function readRefusals(lines: readonly string[], now: number): Refusal[] {
	return lines.slice(-recentLines).flatMap(line => {
		if (!line.includes('cluster ID mismatch')) {
			return [];
		}
		const read = (field: string) => new RegExp(`"${field}":"([^"]{1,40})"`).exec(line)?.[1];
		const [ownCluster, peerCluster] = [read('local-member-cluster-id'), read('remote-peer-cluster-id')];
		const peer = read('remote-peer-(?:id|server-name)');
		const isRecent = Date.parse(read('ts') ?? '') > now - recentMs;
		return ownCluster && peerCluster && peer && isRecent ? [{ ownCluster, peerCluster, peer }] : [];
	});
}
