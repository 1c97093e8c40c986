import type { ClusterState } from '../cluster-state.ts';
import { isKeyCall } from '../etcd-call.ts';
import type { Premise, Step } from '../plan.ts';
import { findSources } from './source.ts';

/** Makes each step that cannot be undone ask the checks again: the members whose data the plan keeps must still agree. */
export function withGateAgain(state: ClusterState, steps: readonly Step[]): Step[] {
	const leaving = steps.flatMap(({ action }) =>
		action.kind === 'etcd' && action.call.name === 'member-remove' ? action.call.memberId : [],
	);
	const kept = findSources(state).filter(({ id, isLearner }) => !isLearner && !leaving.includes(id));
	if (!state.comparison || kept.length < 2) {
		return [...steps];
	}
	const premise: Premise = {
		condition: { kind: 'etcd', endpoints: kept.map(({ endpoint }) => endpoint), question: { name: 'one-history' } },
		early: 'never',
	};
	return steps.map(step => (isFinal(step) ? { ...step, reliesOn: [...(step.reliesOn ?? []), premise] } : step));
}

function isFinal({ id, action }: Step): boolean {
	switch (action.kind) {
		case 'etcd':
			return isKeyCall(action.call) || ['compact', 'member-add', 'member-remove'].includes(action.call.name);
		case 'file':
			return action.operation === 'prune-snapshots';
		default:
			return id === 'empty';
	}
}
