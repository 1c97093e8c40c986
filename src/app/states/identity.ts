import { isOwnAddress } from '../../base/hosts.ts';
import { hasSignedAny } from '../../host/analysis/certificates.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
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
	return {
		...(uid && { uid }),
		// All CAs of kubeadm have the same name, but each has the second in which it was made.
		authorities: [...new Set(authorities.map(({ subject, notBefore }) => `${subject} ${notBefore}`))],
		places: [...new Set(places)].slice(0, maxPlaces),
	};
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
	return a.authorities.length > 0 && b.authorities.length > 0 && !share(a.authorities, b.authorities);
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
