import { numberOf, textOf, type KubeObject, type Listing } from '../../model/kubernetes.ts';
import { ageOf } from './time.ts';

/** A lease is late after half its duration, within these limits. Each check waits longer than that by default. */
const lateMs = { min: 20_000, max: 75_000 };
/** The age of a late lease is told with this precision. */
const ageStep = 1.1;

/** Milliseconds since the last renewal; undefined without one. A watched list is not replaced for renewals, so it has its own time. */
export function findLeaseAge({ readAt }: Listing, lease: KubeObject, now: number): number | undefined {
	return ageOf(readAt ?? now, textOf(lease, 'spec', 'renewTime'));
}

export function isRenewedWithin(leases: Listing, lease: KubeObject, now: number, spanMs: number): boolean {
	return (findLeaseAge(leases, lease, now) ?? Infinity) <= spanMs;
}

/** In milliseconds since 1970; 0 without a renewal. */
export function findLastRenewal(leases: readonly KubeObject[]): number {
	return leases.reduce((last, lease) => Math.max(last, Date.parse(textOf(lease, 'spec', 'renewTime') ?? '') || 0), 0);
}

/** Stays equal while the leases of nodes and of the control plane are renewed in time, and changes as a late one gets older. */
export function describeLateLeases(leases: readonly KubeObject[], now: number): string {
	const late: string[] = [];
	for (const lease of leases) {
		const { namespace, name } = lease.metadata;
		const age = ageOf(now, textOf(lease, 'spec', 'renewTime')) ?? Infinity;
		const halfMs = (numberOf(lease, 'spec', 'leaseDurationSeconds') ?? 0) * 500;
		const isLate = age > Math.min(lateMs.max, Math.max(lateMs.min, halfMs));
		if (isLate && (namespace === 'kube-node-lease' || namespace === 'kube-system')) {
			late.push(`${namespace}/${name} ${Math.floor(Math.log(age) / Math.log(ageStep))}`);
		}
	}
	return late.join();
}

/** A kubelet renews each 10 s, and tries again after at most 7 s. */
const renewalMs = 17_000;

/**
 * Whether an outage can explain a lease of this age. It also costs the controller manager its lease: both then stopped
 * together, or a new leader has only just taken over.
 */
export function wasKeptFromRenewing(leases: Listing, age: number, now: number): boolean {
	const leader = leases.objects.find(
		({ metadata }) => metadata.namespace === 'kube-system' && metadata.name === 'kube-controller-manager',
	);
	const leaderAge = (leader && findLeaseAge(leases, leader, now)) ?? Infinity;
	const heldMs = ageOf(leases.readAt ?? now, textOf(leader, 'spec', 'acquireTime')) ?? Infinity;
	return Math.abs(age - leaderAge) < renewalMs || heldMs < renewalMs;
}
