import { hostOf, isLoopback } from '../../../base/hosts.ts';
import { memberFolders } from '../../../etcd/steps/member-folders.ts';
import { componentIn, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import type { FormerHost } from '../../../host/rejoin-steps.ts';
import type { Facts, Member } from '../../../model/facts.ts';
import { itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { nodeOfMember, sameUrl } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { etcdPodsIn, type EtcdPod } from './etcd-pods.ts';

/** A node that has a pod or data of etcd. */
export interface EtcdNode extends FormerHost {
	/** Its names as a node, a host and a member, and its addresses. */
	readonly aliases: readonly string[];
	readonly peerUrls: readonly string[];
	/** Its etcd is a static pod beside an API server. */
	readonly isStacked: boolean;
}

export interface Membership {
	readonly members: readonly Member[];
	/** The nodes that no member belongs to. Started with their data, they can form the old cluster again. */
	readonly former: readonly EtcdNode[];
}

/** Only members with a leader know the present list. If their lists differ, a node must be missing in all of them. */
export function membershipOf(facts: Partial<Facts>): Membership {
	const led = answersOf(facts.statuses ?? []).filter(({ answer }) => answer.leaderId !== '0');
	const lists = answersOf(facts.memberLists ?? []).filter(list => led.some(each => each.endpoint === list.endpoint));
	const members = [...new Map(lists.flatMap(({ answer }) => answer.members).map(each => [each.id, each])).values()];
	const isListed = (node: EtcdNode) => members.some(member => belongsTo(member, node));

	const inCluster = [
		...etcdPodsIn(facts.pods?.objects ?? []).map(pod => nodeOfPod(pod, facts)),
		...(facts.nodes?.objects ?? []).flatMap(rancherNode),
	];
	// Otherwise, the members are those of another etcd.
	const ofApi = inCluster.some(isListed) ? inCluster : [];
	const machines = machinesOf(facts.hosts ?? []).filter(({ state }) => state.etcdData?.databaseBytes !== undefined);
	const authorities = machines.filter(each => isListed(nodeOfMachine(each))).flatMap(etcdAuthorities);
	const isRelated = (machine: Machine) =>
		ofApi.some(node => isSame(node, nodeOfMachine(machine))) ||
		etcdAuthorities(machine).some(each => authorities.includes(each)) ||
		initialPeers(machine).some(url => members.some(({ peerUrls }) => peerUrls.some(each => sameUrl(each, url))));

	// What was read on a host goes first.
	const all = [...machines.filter(isRelated).map(nodeOfMachine), ...ofApi];
	const nodes = all.flatMap(node => {
		const same = all.filter(other => isSame(node, other));
		return same[0] === node && !same.some(isListed) ? { ...node, aliases: same.flatMap(each => each.aliases) } : [];
	});
	return { members, former: nodes };
}

function belongsTo({ name, peerUrls, clientUrls }: Member, node: EtcdNode): boolean {
	const names = [name, nodeOfMember(name), ...[...peerUrls, ...clientUrls].map(hostOf)];
	return (
		names.some(each => node.aliases.includes(each)) ||
		peerUrls.some(url => node.peerUrls.some(own => sameUrl(own, url)))
	);
}

function isSame(a: EtcdNode, b: EtcdNode): boolean {
	return a.name === b.name || a.aliases.includes(b.name) || b.aliases.includes(a.name);
}

function aliasesOf(names: readonly (string | undefined)[], urls: readonly string[]): string[] {
	return [...names, ...urls.filter(url => !isLoopback(url)).map(hostOf)].flatMap(each => each || []);
}

function urlsIn(flag: string | undefined): string[] {
	return flag?.split(',').map(url => url.trim()) ?? [];
}

function nodeOfPod({ namespace, node, memberName, clientUrl, flags }: EtcdPod, facts: Partial<Facts>): EtcdNode {
	const peerUrls = urlsIn(flags['initial-advertise-peer-urls']);
	return {
		name: node,
		dataDir: memberFolders(memberName, facts).dataDir,
		aliases: aliasesOf([node, memberName], [clientUrl, ...peerUrls]),
		peerUrls,
		isStacked: namespace === 'kube-system',
	};
}

function rancherNode(node: KubeObject): EtcdNode[] {
	const { name, annotations = {} } = node.metadata;
	const memberName = annotations['etcd.k3s.cattle.io/node-name'] ?? annotations['etcd.rke2.cattle.io/node-name'];
	const addresses = itemsOf(node, 'status', 'addresses').map(each => textOf(each, 'address'));
	const aliases = aliasesOf([name, memberName, ...addresses], []);
	return memberName === undefined ? [] : [{ name, aliases, peerUrls: [], isStacked: false }];
}

function nodeOfMachine({ name, state }: Machine): EtcdNode {
	const { flags = {}, supervisor } = componentIn(state, 'etcd') ?? {};
	const peerUrls = urlsIn(flags['initial-advertise-peer-urls']);
	const isRancher = state.distribution === 'k3s' || state.distribution === 'rke2';
	const isStacked = supervisor === 'static-pod' && componentIn(state, 'kube-apiserver') !== undefined;
	const addresses = state.addresses.map(address => `//${address.includes(':') ? `[${address}]` : address}`);
	return {
		name: state.nodeName ?? name,
		// Without a manifest, the directory is a guess.
		dataDir: isRancher || flags['data-dir'] ? state.etcdData?.path : undefined,
		aliases: aliasesOf(
			[name, state.hostname, state.nodeName, flags['name']],
			// A virtual address moves to the node of a member, so the advertised ones are preferred.
			peerUrls.length > 0 ? peerUrls : addresses.map(address => `http:${address}`),
		),
		peerUrls,
		isStacked,
	};
}

function etcdAuthorities({ state }: Machine): string[] {
	return state.certificates.flatMap(({ isAuthority, fingerprint, path }) =>
		isAuthority && fingerprint !== undefined && path.includes('etcd') ? [fingerprint] : [],
	);
}

function initialPeers({ state }: Machine): string[] {
	return urlsIn(componentIn(state, 'etcd')?.flags['initial-cluster']).map(entry => entry.replace(/^[^=]*=/, ''));
}
