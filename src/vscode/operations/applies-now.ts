import type { MemberSummary } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { memberAlarms } from '../members/member-properties.ts';

/** What a cluster, or the chosen member, must have for an operation to make sense. */
export type Need = 'alarm' | 'downgrade' | 'other-voter' | 'other-member' | 'follower' | 'learner';

/** False only if the live state shows that the need is not met. The plan itself checks again. */
export function appliesNow(
	need: Need | undefined,
	{ health, facts, members }: Pick<ClusterState, 'health' | 'facts' | 'members'>,
	member?: MemberSummary,
): boolean {
	const statuses = answersOf(facts.statuses ?? []);
	if (!need || !health.isLive || statuses.length === 0 || answersOf(facts.memberLists ?? []).length === 0) {
		return true;
	}
	switch (need) {
		case 'alarm':
			return members.some(each => !each.reachable || memberAlarms(each, facts).length > 0);
		case 'downgrade':
			return statuses.some(({ answer }) => answer.downgradeTarget !== undefined);
		case 'other-voter':
			return members.filter(({ role }) => role !== 'learner').length > 1;
		case 'other-member':
			return members.length > 1;
		case 'follower':
			return member?.role !== 'leader' && member?.role !== 'learner';
		case 'learner':
			return member?.role !== 'leader' && member?.role !== 'follower';
	}
}
