import { t } from '../../base/localize.ts';
import { isAmong, isLoopback, isNumeric, isOnHostOf, type Address } from './address.ts';
import type { Clues } from './clues.ts';
import type { ClusterIdentity } from './cluster-identity.ts';

/** Whether something belongs to a cluster, and why. */
export interface Belonging {
	readonly answer: 'yes' | 'no' | 'unknown';
	readonly reason: string;
}

/** Ports that most clusters use: with a loopback address, they identify nothing. */
const usualPorts = new Set(['', '2379', '2380', '4001', '6443']);

/** What a document alone proves; undefined if nothing. Equal names of members prove nothing: templates repeat them. */
export function evidenceOf(clues: Clues, cluster: ClusterIdentity): Belonging | undefined {
	const signs = [...ofMember(clues, cluster), ...ofEtcdServers(clues, cluster), ...ofControlPlane(clues, cluster)];
	const [first] = signs;
	if (!first) {
		return byName(clues, cluster);
	}
	const other = signs.find(({ answer }) => answer !== first.answer);
	return other ? { answer: 'unknown', reason: `${first.reason} ${other.reason}` } : first;
}

function own({ text }: Address): Belonging {
	return { answer: 'yes', reason: t('{0} is an address of this cluster.', text) };
}

function foreign({ text }: Address): Belonging {
	return { answer: 'no', reason: t('{0} is not an address of this cluster.', text) };
}

function isTelling(address: Address, { isRemote }: ClusterIdentity): boolean {
	return !isLoopback(address) || (!isRemote && !usualPorts.has(address.port));
}

function advertisedBy({ members }: ClusterIdentity): Address[] {
	return members.flatMap(({ addresses }) => addresses);
}

function firstOwn(addresses: readonly Address[], cluster: ClusterIdentity): Address | undefined {
	const known = [...advertisedBy(cluster), ...cluster.endpoints];
	return addresses.find(each => isTelling(each, cluster) && isAmong(each, known));
}

function* ofMember(clues: Clues, cluster: ClusterIdentity): Generator<Belonging> {
	const { memberName, advertised, listening, peers } = clues;
	const { members, isListed, endpoints, nodes } = cluster;
	const same = firstOwn([...advertised, ...listening], cluster);
	const isMissing = isListed && memberName !== undefined && !members.some(({ name }) => name === memberName);
	// A member has no name until its first start.
	const isUnstarted = same && members.some(({ name, addresses }) => name === '' && isAmong(same, addresses));
	if (isMissing && !isUnstarted) {
		yield { answer: 'no', reason: t('This cluster has no member {0}.', memberName) };
	}
	const onNode = isListed ? undefined : advertised.find(each => isOnHostOf(each, nodes));
	const found = same ?? onNode;
	if (found) {
		yield own(found);
		return;
	}
	if (advertised[0] && members.length > 0 && !advertised.some(each => isAmong(each, advertisedBy(cluster)))) {
		yield foreign(advertised[0]);
	}
	// Without a member list, a peer is known only by its host. A second cluster on these hosts has other ports.
	const ports = [...advertised, ...listening].map(({ port }) => port);
	const alike = isListed ? [] : endpoints.filter(({ port }) => ports.length === 0 || ports.includes(port));
	const peer = firstOwn(peers, cluster) ?? peers.find(each => isOnHostOf(each, alike));
	if (peer) {
		yield own(peer);
	}
}

function* ofEtcdServers({ etcdServers }: Clues, cluster: ClusterIdentity): Generator<Belonging> {
	const known = advertisedBy(cluster);
	const same = firstOwn(etcdServers, cluster);
	// A host name can be an alias, and a member also listens on loopback without advertising it.
	const isOther = (each: Address) =>
		isLoopback(each)
			? !known.some(({ port }) => port === each.port)
			: isNumeric(each) && known.every(isNumeric) && !isAmong(each, known);
	if (same) {
		yield own(same);
	} else if (etcdServers[0] && known.length > 0 && etcdServers.every(isOther)) {
		yield foreign(etcdServers[0]);
	}
}

function* ofControlPlane(clues: Clues, cluster: ClusterIdentity): Generator<Belonging> {
	const hosts = [...advertisedBy(cluster), ...cluster.endpoints, ...cluster.nodes];
	const [[node], [endpoint], [running]] = [clues.node, clues.controlPlaneEndpoint, cluster.controlPlaneEndpoint];
	if (node && isOnHostOf(node, [...hosts, ...cluster.server])) {
		yield own(node);
	} else if (node && !isLoopback(node) && cluster.nodes.some(isNumeric)) {
		yield foreign(node);
	}
	if (endpoint && running && !isSameEndpoint(endpoint, running)) {
		yield foreign(endpoint);
	} else if (endpoint && isTelling(endpoint, cluster)) {
		if (running || cluster.server.some(each => isSameEndpoint(endpoint, each)) || isOnHostOf(endpoint, hosts)) {
			yield own(endpoint);
		}
	}
	if (clues.clusterName && cluster.clusterName && clues.clusterName !== cluster.clusterName) {
		yield { answer: 'no', reason: t('The cluster name is {0}, not {1}.', clues.clusterName, cluster.clusterName) };
	}
}

/** kubeadm adds a missing port. */
function isSameEndpoint(inFile: Address, running: Address): boolean {
	return inFile.host === running.host && (inFile.port === '' || inFile.port === (running.port || '443'));
}

/** `kubernetes` is the default of kubeadm, and `cluster.local` that of Kubespray. */
function byName({ clusterName }: Clues, cluster: ClusterIdentity): Belonging | undefined {
	return clusterName && clusterName === cluster.clusterName && !['kubernetes', 'cluster.local'].includes(clusterName)
		? { answer: 'yes', reason: t('The cluster name is {0}.', clusterName) }
		: undefined;
}
