import { checks as etcdChecks } from '../etcd/checks/index.ts';
import { withMemberEdits } from '../causes/components/known-values.ts';
import { causes as causesOfEtcd } from '../causes/etcd/index.ts';
import { clusterCauses } from '../causes/index.ts';
import { clusterChecks } from '../kubernetes/checks/index.ts';
import etcdPodFails from '../causes/components/etcd-pod-fails.ts';
import etcdPodDown from '../kubernetes/checks/etcd/etcd-pod-down.ts';
import { causeInSet, checkInSet } from './stateful-set/set-advice.ts';
import { hostChecks } from '../host/checks/index.ts';
import type { Cause } from '../engine/cause.ts';
import type { Check } from '../engine/check.ts';
import type { Collected } from '../engine/collect.ts';
import type { CommandWriter } from '../engine/commands.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { stateOf } from '../etcd/analysis/state.ts';
import { findEmptyFounders } from '../host/analysis/founded.ts';
import { notesOnHosts, summarizeHosts } from '../host/analysis/summary.ts';
import { findAccessLimits } from '../kubernetes/analysis/etcd/access-limits.ts';
import { findAlreadyDown } from '../kubernetes/analysis/etcd/already-down.ts';
import { notesOn } from '../kubernetes/analysis/etcd/etcd-route-facts.ts';
import { labelOfSet, notesOnSets } from '../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { kubernetesStateOf } from '../kubernetes/analysis/state.ts';
import { refutations } from '../causes/refutations.ts';
import { readingEvents } from '../kubernetes/events/events.ts';
import { describeManagersOf, namingManagers } from '../kubernetes/steps/managed-steps.ts';
import { repairingRoles } from '../kubernetes/steps/role-steps.ts';
import { logCauses } from '../causes/of-logs.ts';
import { logChecks } from '../logs/checks/index.ts';
import { hasKubernetes, type Rules } from './rules.ts';
import { stopsWorkload } from '../kubernetes/analysis/workloads/stopped.ts';
import { readingPods } from '../kubernetes/analysis/workloads/unsettled-pods.ts';

const etcdCauses = causesOfEtcd.map(withMemberEdits);

/** Checks for a Kubernetes cluster and its etcd. */
export const allChecks: readonly Check[] = [...clusterChecks, ...etcdChecks];

/** Causes for a Kubernetes cluster and its etcd. On a tie, those of etcd lose: probes see a member only from outside. */
export const allCauses: readonly Cause[] = [...clusterCauses, ...etcdCauses];

/** Quorum chooses the endpoints of a StatefulSet, and has neither its files nor its snapshots. */
const notInStatefulSets = ['etcd/endpoint-not-advertised', 'etcd/file-differs', 'etcd/no-recent-snapshot'];

/** Checks for the etcd of an application. */
export const statefulSetChecks: readonly Check[] = [
	etcdPodDown,
	...etcdChecks.filter(({ id }) => !notInStatefulSets.includes(id)),
];

/** The checks that apply: without a Kubernetes API server, only those of etcd. */
export function checksFor(collected: Collected): readonly Check[] {
	const { facts } = collected;
	const set = facts.etcdAccess?.statefulSet;
	if (set) {
		// Clients reach a single member by its Service, and charts let it advertise the loopback address.
		return statefulSetChecks.filter(({ id }) => set.members.length > 1 || id !== 'etcd/advertised-url-unusable');
	}
	return [
		...(facts.hosts ? hostChecks : []),
		...(hasKubernetes(collected) ? allChecks : etcdChecks),
		...(facts.logs?.length ? logChecks : []),
	];
}

/** The checks of `all` that `only` names; all if it is empty. Throws `ExpectedError` for an ID that no check has. */
export function chooseChecks(only: readonly string[], all: readonly Check[] = etcdChecks): readonly Check[] {
	const unknownId = only.find(id => ![...allChecks, ...hostChecks].some(check => check.id === id));
	if (unknownId !== undefined) {
		throw new ExpectedError(t('Unknown check "{0}".', unknownId));
	}
	return only.length === 0 ? all : all.filter(check => only.includes(check.id));
}

/** The rules for any facts of a cluster. In a StatefulSet, their advice is that which works there. */
export function* chooseRules(
	collected: Collected,
	writer: CommandWriter,
	only: readonly string[],
): Generator<void, Rules> {
	const { facts } = collected;
	const { hosts, etcdAccess } = facts;
	yield* readingEvents(facts.kubeEvents?.objects ?? []);
	yield* readingPods(facts.pods?.objects ?? []);
	const set = etcdAccess?.statefulSet;
	const checks = chooseChecks(only, checksFor(collected));
	const [ofApiServer, alreadyDown] = [kubernetesStateOf(facts), findAlreadyDown(facts)];
	const kubernetes = ofApiServer && { ...ofApiServer, ...(alreadyDown.length > 0 && { alreadyDown }) };
	const hostSummary = hosts && summarizeHosts(hosts, stateOf(facts), kubernetes);
	return {
		checks: set ? checks.map(check => checkInSet(check, facts, writer)) : checks,
		causes: set
			? [etcdPodFails, ...etcdCauses.map(causeInSet)]
			: [...allCauses, ...(facts.logs?.length ? logCauses : [])],
		refutations,
		emptyFounders: findEmptyFounders(facts),
		stopsWorkload: findings => stopsWorkload(facts, findings),
		describeManagers: (cause, findings) => describeManagersOf(facts, cause, findings),
		writer: namingManagers(repairingRoles(writer, facts), facts),
		limits: findAccessLimits(collected),
		notes: [
			...(set ? [t('This report is about the etcd in StatefulSet {0}.', labelOfSet(set))] : []),
			...notesOnHosts(hosts ?? []),
			...(etcdAccess ? notesOn(etcdAccess, facts.apiServerMetrics) : []),
			...notesOnSets(facts),
		],
		...(kubernetes && { kubernetes }),
		...(hostSummary !== undefined && { hostSummary }),
	};
}
