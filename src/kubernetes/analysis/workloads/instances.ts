import { t } from '../../../base/localize.ts';
import { canBeAllHosts } from '../../../etcd/analysis/whole-cluster.ts';
import { leaseHolders, standbyMs } from '../../../host/analysis/runs.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { findLeaseAge } from '../leases.ts';
import { findByName } from '../lookup.ts';
import { readStatusesAmong } from '../node-restarts.ts';
import { componentOf, controlPlanePods, hasDroppedOut, nodeNameOf } from '../pods.ts';
import { hasEndedItself, readContainerHistory } from './container-history.ts';

/** A leader renews its lease every 2 s, and another instance takes it after 15 s. */
const leaseMs = 15_000;
const renewalMs = 2000;

/** Whether a pod of the control plane keeps ending, whatever it does now. `all` has the other instances. */
export function keepsCrashing(pod: KubeObject, all: readonly KubeObject[], now: number): boolean {
	const component = componentOf(pod) ?? '';
	const minLifeMs = leaseHolders.includes(component) ? standbyMs : 0;
	const hasJustFailed = (each: KubeObject): boolean =>
		readStatusesAmong(each, all).some(
			({ ended }) => hasEndedItself(ended) && now - Date.parse(ended?.finishedAt ?? '') < 2 * minLifeMs,
		);
	// The instances get the lease in turn, so each of them ends less often.
	const failsInTurn = hasJustFailed(pod) && controlPlanePods(all, component).filter(hasJustFailed).length > 1;
	return (
		failsInTurn ||
		readStatusesAmong(pod, all).some(each => readContainerHistory(each, now, minLifeMs).state === 'crash-loop')
	);
}

/** Whether no instance of a component does its work. `failing` and `known` are nodes that run it, as far as hosts or logs show. */
export function failsEverywhere(
	component: string,
	failing: readonly string[],
	known: readonly string[],
	facts: Partial<Facts>,
): boolean {
	const { pods: { objects = [] } = {}, now = 0 } = facts;
	const pods = controlPlanePods(objects, component);
	const unfit = pods.filter(pod => hasDroppedOut(pod, now) || keepsCrashing(pod, objects, now));
	const failed = new Set([...failing, ...unfit.map(nodeNameOf)]);
	const lease = judgeLease(component, facts);
	if (lease === 'lost' || (lease === 'changing' && failed.size > 1)) {
		return true;
	}
	// One host does not show the other instances.
	const isComplete = pods.length > 0 || (known.length > 1 && canBeAllHosts(known.length, facts));
	return isComplete && [...known, ...pods.map(nodeNameOf)].every(node => failed.has(node));
}

/** `changing`: its holder has not renewed it yet. Undefined if the component has none, or it was not read. */
function judgeLease(component: string, { leases, now }: Partial<Facts>): 'held' | 'changing' | 'lost' | undefined {
	const lease = leases && leaseHolders.includes(component) ? findByName(leases, 'kube-system', component) : undefined;
	if (!leases || !lease || now === undefined) {
		return undefined;
	}
	if ((findLeaseAge(leases, lease, now) ?? Infinity) > 3 * leaseMs) {
		return 'lost';
	}
	const [acquired = NaN, renewed = NaN] = ['acquireTime', 'renewTime'].map(field =>
		Date.parse(textOf(lease, 'spec', field) ?? ''),
	);
	return renewed - acquired < 2 * renewalMs ? 'changing' : 'held';
}

/** What the cluster lacks if these components fail on all nodes, as the start of a sentence. */
export function describeIdleControllers(components: readonly string[]): string | undefined {
	const hasScheduler = components.includes('kube-scheduler');
	if (!components.includes('kube-controller-manager')) {
		return hasScheduler ? t('New pods are not scheduled') : undefined;
	}
	return hasScheduler
		? t('New pods are not scheduled and failed pods are not replaced')
		: t('Failed pods are not replaced and workloads are not updated');
}

/** Whether a finding is about the lease of one of these components. */
export function isAboutLease({ check, subject }: Finding, components: readonly string[]): boolean {
	const isOfLease = check === 'kubernetes/leader-lost' || check === 'kubernetes/leader-flaps';
	return isOfLease && subject.kind === 'object' && components.includes(subject.name);
}
