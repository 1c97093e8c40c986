import type { Run } from '../../app/diagnosis.ts';
import { certificateAt, certificatesDirOf } from '../../host/analysis/certificates.ts';
import { machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { knownMembers } from '../../model/members.ts';
import type { PlanCluster } from '../plan.ts';
import type { ChangeTarget } from './request.ts';

/**
 * The cluster of a diagnosis, with each name that the diagnosis shows. etcd and the API server can both be down: the CAs and the
 * host names are known even then.
 */
export function clusterOfRun(
	{ report, collected: { facts } }: Pick<Run, 'report' | 'collected'>,
	{ name, isProduction }: Pick<ChangeTarget, 'name' | 'isProduction'>,
): PlanCluster {
	const system = facts.namespaces?.objects.find(({ metadata }) => metadata.name === 'kube-system')?.metadata;
	const machines = machinesOf(facts.hosts ?? []);
	const hostNames = machines.map(({ state }) => state.hostname).toSorted();
	const known = [report.cluster.id, system?.uid, ...listAuthorities(machines), hostNames.join('+')];
	const [id = name, ...otherIds] = new Set(known.flatMap(each => each || []));
	const members = knownMembers({ memberLists: facts.memberLists ?? [] });
	return {
		name,
		id,
		otherIds,
		isProduction,
		urls: members.flatMap(({ peerUrls, clientUrls }) => [...peerUrls, ...clientUrls]),
		...(system?.creationTimestamp !== undefined && { createdAt: system.creationTimestamp }),
	};
}

/** The start of the fingerprint of kubeadm's CA, by which a renewal of certificates names the cluster. */
export function listAuthorities(machines: readonly Machine[]): string[] {
	return machines
		.flatMap(({ state }) => certificateAt(state, `${certificatesDirOf(state)}/ca.crt`) ?? [])
		.flatMap(({ fingerprint }) => fingerprint?.replaceAll(':', '').toLowerCase().slice(0, 16) ?? []);
}
