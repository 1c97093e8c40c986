import { isOwnAddress } from '../../base/hosts.ts';
import { hasSignedAny } from '../../host/analysis/certificates.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { clusterIdOf } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import type { Certificate } from '../../model/values.ts';
import type { StateGroup, StateIdentity } from '../../model/states/kept-state.ts';

export function identifyCluster(facts: Partial<Facts>): StateIdentity {
	const {
		namespaces,
		etcdAccess,
		kubernetesCertificates: api,
		ownCertificates = [],
		hosts = [],
		statuses = [],
	} = facts;
	const system = namespaces?.objects.find(({ metadata }) => metadata.name === 'kube-system');
	const uid = etcdAccess?.statefulSet?.uid ?? system?.metadata.uid;
	const states = hosts.flatMap(host => ('state' in host ? host.state : []));
	// With hosts, the CA for etcd is one of their files.
	const isTrusted = states.length === 0 || answersOf(statuses).length > 0;
	const authorities = [
		...(api?.authorities ?? []),
		...ownCertificates.flatMap(({ use, certificate }) => (use === 'authority' && isTrusted ? certificate : [])),
		...states.flatMap(listUsedAuthorities),
	];
	const places = [
		...(api ? [api.server] : []),
		...states.flatMap(({ hostname, addresses }) => addresses.filter(isOwnAddress).map(each => `${hostname} ${each}`)),
		...answersOf(statuses).map(({ endpoint, answer }) => `${answer.clusterId} ${endpoint}`),
	];
	const etcd = identifyEtcd(facts, states);
	return {
		...(uid && { uid }),
		...(etcd && { etcd }),
		// All CAs of kubeadm have the same name, but each has the second in which it was made.
		authorities: [...new Set(authorities.map(({ subject, notBefore }) => `${subject} ${notBefore}`))],
		places: [...new Set(places)].slice(0, maxPlaces),
	};
}

/** What most sources say, because one member can have founded a cluster of its own, or still have the data of a former one. */
function identifyEtcd(
	{ statuses = [], memberLists = [] }: Partial<Facts>,
	hosts: readonly HostState[],
): StateIdentity['etcd'] {
	const onDisks = hosts.map(({ etcdData, unusedEtcdData }) => etcdData?.members ?? unusedEtcdData?.members);
	const sent = answersOf(memberLists).map(({ answer }) => answer.members);
	const stored = onDisks.filter(list => list !== undefined);
	const lists = stored.length >= sent.length ? stored : sent;
	const listed = Map.groupBy(lists.flat(), ({ id }) => id);
	const ofMost = [...listed].filter(([, same]) => same.length * 2 >= lists.length).map(([id]) => id);
	const responding = answersOf(statuses).filter(
		({ answer }) => ofMost.length === 0 || ofMost.includes(answer.memberId),
	);
	const clusterId = clusterIdOf({ statuses: responding });
	const memberIds = [...new Set([...ofMost, ...responding.map(({ answer }) => answer.memberId)])].sort();
	return memberIds.length > 0 ? { ...(clusterId && { clusterId }), memberIds } : undefined;
}

/** A CA that has signed nothing on its host is a wrong file, and does not make the cluster another one. */
function listUsedAuthorities(state: HostState): Certificate[] {
	const used = state.certificates.filter(({ path, isAuthority }) => isAuthority && hasSignedAny(path, state));
	return used.flatMap(({ certificate }) => certificate ?? []);
}

/** A node can have an address for each Service. */
const maxPlaces = 200;

/** Whether two states are known to be of different clusters. */
export function areOtherClusters(a: StateIdentity, b: StateIdentity): boolean {
	if (a.uid !== undefined && b.uid !== undefined) {
		return a.uid !== b.uid;
	}
	const haveOtherCas = a.authorities.length > 0 && b.authorities.length > 0 && !share(a.authorities, b.authorities);
	return haveOtherCas || haveOtherEtcd(a, b);
}

/** A restore from a snapshot can change all IDs of etcd. Then only the UID shows that it is still the same Kubernetes. */
export function haveOtherEtcd(a: StateIdentity, b: StateIdentity): boolean {
	const haveClusterIds = listClusterIds(a).length > 0 && listClusterIds(b).length > 0;
	const haveMembers = a.etcd !== undefined && b.etcd !== undefined;
	return (haveClusterIds || haveMembers) && !shareId(a, b);
}

/** Whether an ID shows that two states are of one cluster. */
export function shareId(a: StateIdentity, b: StateIdentity): boolean {
	return (
		(a.uid !== undefined && a.uid === b.uid) ||
		share(listClusterIds(a), listClusterIds(b)) ||
		share(a.etcd?.memberIds ?? [], b.etcd?.memberIds ?? [])
	);
}

/** A state of Quorum 0.5 has them only in its places. */
function listClusterIds({ etcd, places }: StateIdentity): string[] {
	if (etcd) {
		return etcd.clusterId === undefined ? [] : [etcd.clusterId];
	}
	return places.flatMap(place => /^([\da-f]+) \w+:\/\//.exec(place)?.[1] ?? []);
}

/** Each cluster has this Service from its start. It tells clusters apart if a bundle lacks the namespaces and the CA. */
export function haveOtherApiService(...both: readonly (readonly StateGroup[])[]): boolean {
	const [a, b] = both.map(groups => {
		const services = groups.find(({ name }) => name === 'services');
		return services?.items.find(({ name }) => name === 'Service/default/kubernetes')?.uid;
	});
	return a !== undefined && b !== undefined && a !== b;
}

/** Without the UID, a CA alone is not enough, because several clusters can have the same. */
export function areSameCluster(a: StateIdentity, b: StateIdentity): boolean {
	const hasUids = a.uid !== undefined && b.uid !== undefined;
	return !areOtherClusters(a, b) && (hasUids || sharePlace(a, b));
}

export function sharePlace(a: StateIdentity, b: StateIdentity): boolean {
	return share(a.places, b.places);
}

/** Whether other states of the same cluster can be beside this one. */
export function areRelated(a: StateIdentity, b: StateIdentity): boolean {
	return sharePlace(a, b) || share(a.authorities, b.authorities);
}

function share(a: readonly string[], b: readonly string[]): boolean {
	return a.some(each => b.includes(each));
}
