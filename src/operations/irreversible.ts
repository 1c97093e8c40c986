import { hasActed, standingOf, type Journal } from './journal.ts';
import type { Step } from './plan.ts';

/**
 * Whether a step removes a member, or gives up the data of one. It runs only if it has premises to compare. Derived from the
 * step, so that it also applies to stored plans. A compaction and an edit of keys name their revision in the call itself.
 */
export function isIrreversible({ id, action }: Step): boolean {
	return action.kind === 'etcd' ? action.call.name === 'member-remove' : /^(force|clear|reset|rejoin)-/.test(id);
}

/** The first irreversible step, unless the plan has started it. */
export function findPointOfNoReturn(journal: Journal): Step | undefined {
	const step = journal.plan.steps.find(isIrreversible);
	return step && standingOf(journal, step) === 'open' ? step : undefined;
}

/** How to start what the plan has stopped, in this order. Empty once it may have replaced data. */
export function wayBack(journal: Journal): string[] {
	const stops = journal.plan.steps.filter(step => /^(fence|stop)-/.test(step.id) && hasActed(journal, step));
	return findPointOfNoReturn(journal) ? stops.toReversed().flatMap(({ undo }) => undo ?? []) : [];
}
