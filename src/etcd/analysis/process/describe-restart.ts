import { t } from '../../../base/localize.ts';
import type { Facts } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { spareVotes, tallyVotes, votersOf, whileInterrupted } from '../quorum.ts';

/**
 * The state of the quorum, and what a restart of a member does to it; undefined if no member has sent its list. `member` is
 * missing for another component, and has no name if its file does not say which member it starts.
 */
export function describeRestart(
	facts: Partial<Facts>,
	member?: { readonly name: string | undefined },
): string | undefined {
	const { statuses, memberLists } = facts;
	const asked = statuses && memberLists && { ...facts, statuses, memberLists };
	const tally = asked && tallyVotes(asked);
	if (!asked || !tally || tally.voters.length === 0) {
		return undefined;
	}
	const { voters, voting } = tally;
	const state = t(
		'Voting etcd members: {0} of {1}. Quorum needs {2}.',
		voting.length,
		voters.length,
		quorumOf(voters.length),
	);
	const own = voters.find(({ name }) => name === member?.name);
	const isSafe = spareVotes(whileInterrupted(tally, (own ?? voting[0])?.id ?? '')) >= 0;
	if (!isSafe && votersOf(asked).some(each => each.state === 'not-asked' || each.state === 'silent')) {
		return `${state} ${t('Not all members could be asked, so a restart may cost the quorum.')}`;
	}
	if (spareVotes(tally) < 0) {
		return `${state} ${t('The cluster has no quorum now.')}`;
	}
	if (!member) {
		return state;
	}
	return isSafe
		? `${state} ${t('The cluster keeps its quorum while this member restarts.')}`
		: `${state} ${t('The cluster loses its quorum while this member restarts: all writes fail until it is back.')}`;
}
