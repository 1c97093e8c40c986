import { standingOf, type Journal } from '../journal.ts';
import type { Plan, Step } from '../plan.ts';

/** A plan that was interrupted before the step `next`. */
export interface Unfinished {
	readonly plan: Plan;
	readonly next: Step;
}

/**
 * The last recovery of these clusters, if it stopped after it began to start the new cluster. Its first member then has a
 * leader, while the others are still stopped. `journals` are in the order of their start.
 */
export function unfinishedRecoveryOf(
	journals: readonly Journal[],
	clusterIds: readonly string[],
): Unfinished | undefined {
	const last = journals.findLast(
		({ plan }) => plan.hosts && clusterIds.some(id => id === plan.cluster.id || id === plan.restoredId),
	);
	if (!last) {
		return undefined;
	}
	const { plan } = last;
	const hasNewCluster = plan.steps.some(step => /^(force|place)-/.test(step.id) && standingOf(last, step) !== 'open');
	const next = plan.steps.find(step => standingOf(last, step) !== 'done');
	return hasNewCluster && next ? { plan, next } : undefined;
}
