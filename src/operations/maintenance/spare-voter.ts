import { isLive, voters, type ClusterState, type LiveMember } from '../cluster-state.ts';
import type { Plan } from '../plan-shape.ts';

/** Whether it takes one voter after the other out of service. The ID of a plan ends with its kind. */
export function interruptsVoters({ id }: Plan): boolean {
	return ['defragment', 'nospace', 'raise-quota', 'renew-certificates'].some(kind => id.endsWith(kind));
}

/** A learner whose vote would keep the quorum during such a plan. With an alarm, the repair comes first. */
export function findSpareVoter(state: ClusterState): LiveMember | undefined {
	const all = voters(state);
	const helps = all.length === 2 && all.every(isLive) && state.alarms.length === 0;
	return helps ? state.members.filter(isLive).find(({ isLearner }) => isLearner) : undefined;
}
