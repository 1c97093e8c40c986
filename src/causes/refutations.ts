import type { Refutation } from '../engine/candidate.ts';
import { isOfWholeCluster } from '../engine/off-limits.ts';
import { canLeadTo } from '../engine/premises.ts';
import { memberRefutations } from './etcd/refutations.ts';
import { componentIn, machinesOf } from '../host/analysis/machine.ts';
import { hasStarting } from '../host/analysis/node-condition.ts';
import type { Facts } from '../model/facts.ts';
import type { Finding } from '../model/finding.ts';
import { conditionOf } from '../model/kubernetes.ts';
import { summarizeMembers } from '../model/members.ts';
import { findSplitBrain } from '../kubernetes/analysis/etcd/split-brain.ts';
import { isRenewedWithin } from '../kubernetes/analysis/leases.ts';
import { lookUp } from '../kubernetes/analysis/lookup.ts';
import { findNodeLease, nodeSymptoms } from '../kubernetes/analysis/node-symptoms.ts';
import { runsEtcd } from '../kubernetes/analysis/nodes.ts';
import { controlPlanePods, findPodsOnNode, staticComponents } from '../kubernetes/analysis/pods.ts';

/** While a node starts, the cluster sees only that it is missing. Members elsewhere that are down remain a cause. */
const nodeIsStarting: Refutation = ({ isFallback, proposed, findings }, facts, all) => {
	const starting = machinesOf(facts.hosts ?? [])
		.filter(hasStarting)
		.map(({ name }) => name);
	if (starting.length === 0 || all.some(each => each.proposed.isObserved)) {
		return false;
	}
	return isFallback
		? summarizeMembers(facts).every(({ name, reachable, asked }) => reachable || !asked || starting.includes(name))
		: proposed.isPointer === true && starting.some(node => findings.some(finding => isOfNode(finding, node)));
};

/** Whether a finding is about this node or one of its static pods. */
function isOfNode({ subject }: Finding, node: string): boolean {
	return subject.kind === 'object' && (subject.name === node || subject.name.endsWith(`-${node}`));
}

/** A worker has no part in etcd or the API servers. A cause that was seen on hosts is confined to those. */
const workerIsNoControlPlane: Refutation = ({ proposed, findings }, facts) => {
	const seenOn = (proposed.isObserved ? findings : []).flatMap(({ subject }) =>
		subject.kind === 'object' && subject.kindName === 'Node' ? [subject.name] : [],
	);
	const nodes = proposed.reliesOn?.nodes ?? seenOn;
	return nodes.length > 0 && nodes.every(node => isWorker(node, facts)) && findings.filter(isOfControlPlane);
};

function isOfControlPlane(finding: Finding): boolean {
	return nodeSymptoms.includes(finding.check) && (isOfWholeCluster(finding) || finding.subject.kind === 'member');
}

/** The label of a control plane node can be missing, so its pods and its host also count. */
function isWorker(name: string, facts: Partial<Facts>): boolean {
	const state = machinesOf(facts.hosts ?? []).find(machine => machine.name === name)?.state;
	const node = lookUp(facts, { kind: 'Node', name: state?.nodeName ?? name });
	if (state && componentIn(state, ...staticComponents)) {
		return false;
	}
	if (!node) {
		return state?.distribution === 'kubeadm';
	}
	return (
		!runsEtcd(node) && controlPlanePods(findPodsOnNode(facts.pods?.objects ?? [], node.metadata.name)).length === 0
	);
}

/** A kubelet renews its lease every 10 s. */
const renewedMs = 20_000;

const kubeletReports: Refutation = ({ proposed }, facts) => {
	const { leases, now } = facts;
	const reports = (node: string): boolean => {
		const lease = findNodeLease(facts, node);
		return Boolean(leases && lease && now !== undefined && isRenewedWithin(leases, lease, now, renewedMs));
	};
	return proposed.reliesOn?.silentKubelets?.every(reports) ?? false;
};

const clustersDiffer: Refutation = ({ proposed }, facts) =>
	proposed.reliesOn?.noSplitBrain === true && findSplitBrain(facts) !== undefined;

const podsFailedEarlier: Refutation = ({ proposed: { span }, findings }, facts) =>
	span !== undefined && findings.filter(finding => !canLeadTo(span, { since: findUnreadySince(finding, facts) }));

/** When the last pod of a finding became unready; undefined if it has no pods, or that is not known of one. */
function findUnreadySince({ subject, pods = [] }: Finding, facts: Partial<Facts>): number | undefined {
	if (subject.kind !== 'object') {
		return undefined;
	}
	let latest = 0;
	for (const name of subject.kindName === 'Pod' ? [subject.name] : pods) {
		const pod = lookUp(facts, { kind: 'Pod', namespace: subject.namespace, name });
		const ready = pod && conditionOf(pod, 'Ready');
		latest = Math.max(latest, ready?.status === 'False' ? Date.parse(ready.lastTransitionTime) : NaN);
	}
	return latest || undefined;
}

/** Facts that contradict a cause, whichever it is. */
export const refutations: readonly Refutation[] = [
	...memberRefutations,
	nodeIsStarting,
	workerIsNoControlPlane,
	kubeletReports,
	clustersDiffer,
	podsFailedEarlier,
];
