import { t } from '../../../base/localize.ts';
import { labelOfMember } from '../../../etcd/analysis/cluster.ts';
import { spareVotes } from '../../../etcd/analysis/quorum.ts';
import type { MemberState } from '../../../host/leader.ts';
import type { VoteCondition } from './node-action.ts';

/** What the members say at one moment. */
export interface VoteCount {
	/** Whether the host has a process of etcd that is not stopped by a signal. */
	readonly isRunning: boolean;
	/** Missing if the member of the host does not respond. It can still vote over its peer port. */
	readonly own: MemberState | undefined;
	readonly others: readonly MemberState[];
}

/** Whether the member is known not to vote, so that an interruption costs nothing. */
export function isOutOfQuorum({ mayVote }: VoteCondition, { isRunning, own, others }: VoteCount): boolean {
	if (own) {
		return !own.hasLeader;
	}
	return !isRunning || (others.length === 0 ? !mayVote : others.every(({ hasLeader }) => !hasLeader));
}

/** Why the member of a host must not be interrupted now. With one or two voters, it is enough that all others vote. */
export function findVoteObstacle(condition: VoteCondition, count: VoteCount): string | undefined {
	if (isOutOfQuorum(condition, count)) {
		return undefined;
	}
	const { name, voters, ignored, ownId } = condition;
	const isOwn = (id: string): boolean => id === ownId || id === count.own?.id;
	const votes = (id: string): boolean =>
		!ignored.includes(id) && count.others.some(other => other.id === id && other.hasLeader);
	const others = voters.filter(({ id }) => !isOwn(id));
	const voting = others.filter(({ id }) => votes(id));
	if (voters.length > 0 && (voting.length >= voters.length - 1 || spareVotes({ voters, voting }) >= 0)) {
		return undefined;
	}
	if (voters.length === 0 || (!count.own && count.others.length === 0)) {
		return t(
			'Quorum could not count the votes of etcd, so it does not interrupt the member on {0}. Check that the hosts have curl and a valid client certificate for etcd, or make the change yourself.',
			name,
		);
	}
	const missing = others.filter(member => !voting.includes(member)).map(labelOfMember);
	return t(
		'etcd would lose quorum without the member on {0}. Not voting: {1}. Repair or replace what is not voting, then try again.',
		name,
		missing.join(', '),
	);
}

/** For a cluster that has no quorum while this member restarts. */
export function describeOutage({ name, voters }: VoteCondition): string | undefined {
	if (voters.length === 1) {
		return t('{0} has the only etcd member, so etcd is unavailable while it restarts.', name);
	}
	return voters.length === 2 ? t('With two members, etcd has no quorum while one of them restarts.') : undefined;
}
