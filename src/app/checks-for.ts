import { checks as etcdChecks } from '../etcd/checks/index.ts';
import { causes as etcdCauses } from '../etcd/causes/index.ts';
import { clusterCauses } from '../kubernetes/causes/index.ts';
import { clusterChecks } from '../kubernetes/checks/index.ts';
import etcdPodFails from '../kubernetes/causes/etcd-pod-fails.ts';
import etcdPodDown from '../kubernetes/checks/etcd/etcd-pod-down.ts';
import { causeInSet } from './stateful-set/set-advice.ts';
import { hostChecks } from '../host/checks/index.ts';
import type { Cause } from '../engine/cause.ts';
import type { Check } from '../engine/check.ts';
import type { Collected } from '../engine/collect.ts';
import { kubernetesFacts } from '../model/kubernetes.ts';

/** Checks for a Kubernetes cluster and its etcd. */
export const allChecks: readonly Check[] = [...clusterChecks, ...etcdChecks];

/** Causes for a Kubernetes cluster and its etcd. */
export const allCauses: readonly Cause[] = [...clusterCauses, ...etcdCauses];

/** Quorum chooses the endpoints of a StatefulSet, and has neither its files nor its snapshots. */
const notInStatefulSets = ['etcd/endpoint-not-advertised', 'etcd/file-differs', 'etcd/no-recent-snapshot'];

/** Checks for the etcd of an application. */
export const statefulSetChecks: readonly Check[] = [
	etcdPodDown,
	...etcdChecks.filter(({ id }) => !notInStatefulSets.includes(id)),
];

/** The causes that apply, with actions that work there. */
export function causesFor({ facts }: Collected): readonly Cause[] {
	const set = facts.etcdAccess?.statefulSet;
	return set ? [etcdPodFails, ...etcdCauses.map(cause => causeInSet(cause, set))] : allCauses;
}

/** The checks that apply: without a Kubernetes API server, only those of etcd. */
export function checksFor({ facts, gaps }: Collected): readonly Check[] {
	const set = facts.etcdAccess?.statefulSet;
	if (set) {
		// Clients reach a single member by its Service, and charts let it advertise the loopback address.
		return statefulSetChecks.filter(({ id }) => set.members.length > 1 || id !== 'etcd/advertised-url-unusable');
	}
	const hasKubernetes = kubernetesFacts.some(name => facts[name] !== undefined || gaps[name] !== undefined);
	return [...(facts.hosts ? hostChecks : []), ...(hasKubernetes ? allChecks : etcdChecks)];
}
