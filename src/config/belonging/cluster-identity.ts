import type { Facts } from '../../model/facts.ts';
import { itemsOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { knownMembers } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { addressesIn, isAmong, isLoopback, type Address } from './address.ts';

/** What distinguishes a cluster from others. Unknown parts are empty. */
export interface ClusterIdentity {
	/** With their advertised client and peer URLs. */
	readonly members: readonly { readonly name: string; readonly addresses: readonly Address[] }[];
	/** Whether `members` is etcd's own list. Otherwise, it is from pods or from an earlier list, and a stopped member can be missing. */
	readonly isListed: boolean;
	/** The endpoints of the connection, without the local ends of tunnels. */
	readonly endpoints: readonly Address[];
	/** Whether the loopback addresses of the members are those of another machine. */
	readonly isRemote: boolean;
	/** Addresses of nodes and API servers. */
	readonly nodes: readonly Address[];
	/** The server in the kubeconfig. */
	readonly server: readonly Address[];
	/** From the ConfigMap `kubeadm-config`. */
	readonly controlPlaneEndpoint: readonly Address[];
	readonly clusterName: string | undefined;
}

/** Works with any facts, even with the endpoints alone. */
export function identityOf(facts: Partial<Facts>): ClusterIdentity {
	const listed = knownMembers({ memberLists: facts.memberLists ?? [] }).map(({ name, clientUrls, peerUrls }) => ({
		name,
		addresses: addressesIn(...clientUrls, ...peerUrls),
	}));
	const pods = (facts.pods?.objects ?? []).filter(({ metadata }) => metadata.namespace === 'kube-system');
	const podsOf = (component: string) => pods.filter(({ metadata }) => metadata.labels?.['component'] === component);
	const ofPods = podsOf('etcd').map(pod => ({
		name: flagOf(pod, 'name') ?? '',
		addresses: addressesIn(flagOf(pod, 'advertise-client-urls'), flagOf(pod, 'initial-advertise-peer-urls')),
	}));
	// A given URL alone can be a tunnel.
	const lastKnown = (facts.endpoints?.some(({ source }) => source === 'discovered') ? facts.endpoints : []).flatMap(
		({ url, memberName }) => (memberName ? [{ name: memberName, addresses: addressesIn(url) }] : []),
	);
	const members =
		listed.length > 0 ? listed : [...ofPods, ...lastKnown].filter(({ addresses }) => addresses.length > 0);
	const advertised = members.flatMap(({ addresses }) => addresses);
	const given = addressesIn(
		...(facts.endpoints ?? []).filter(({ source }) => source === 'given').map(({ url }) => url),
	);
	const nodes = (facts.nodes?.objects ?? []).flatMap(node => itemsOf(node, 'status', 'addresses'));
	const fields = facts.kubeadmConfig?.config?.fields ?? {};
	return {
		members,
		isListed: listed.length > 0,
		endpoints: given.filter(each => members.length === 0 || !isLoopback(each)),
		isRemote: listed.length > 0 && given.length > 0 && !given.some(each => isAmong(each, advertised)),
		nodes: addressesIn(
			...nodes.map(each => textOf(each, 'address')),
			...podsOf('kube-apiserver').map(pod => flagOf(pod, 'advertise-address')),
		),
		server: addressesIn(facts.kubernetesCertificates?.server),
		controlPlaneEndpoint: addressesIn(fields['controlPlaneEndpoint']),
		clusterName: fields['clusterName'],
	};
}

/** Whether two sets of facts can be of one cluster, such as those of its connection and of its context. */
export function mayBeSameCluster(one: Partial<Facts>, other: Partial<Facts>): boolean {
	const findId = ({ statuses = [] }: Partial<Facts>) => answersOf(statuses)[0]?.answer.clusterId;
	if (findId(one) !== undefined && findId(other) !== undefined) {
		return findId(one) === findId(other);
	}
	const [first, second] = [identityOf(one), identityOf(other)];
	const listAddresses = ({ members, endpoints, server }: ClusterIdentity) => [
		...members.flatMap(({ addresses }) => addresses),
		...endpoints,
		...server,
	];
	return listAddresses(first).some(address => isAmong(address, listAddresses(second)));
}

function flagOf(pod: KubeObject, flag: string): string | undefined {
	return itemsOf(pod, 'spec', 'containers')
		.flatMap(container => [...itemsOf(container, 'command'), ...itemsOf(container, 'args')])
		.filter(word => typeof word === 'string')
		.findLast(word => word.startsWith(`--${flag}=`))
		?.slice(flag.length + 3);
}
