import { t } from '../../base/localize.ts';
import { labelOfMember } from '../../etcd/analysis/cluster.ts';
import { spareVotes, whileInterrupted, type Tally } from '../../etcd/analysis/quorum.ts';
import { adviseDiagnosis } from './next-commands.ts';

/** The votes at one moment, seen from the member of one host. */
export interface OwnVotes {
	/** Each vote is proved by a linearizable read. It has no voters if no member list is known. */
	readonly tally: Tally;
	readonly ownId: string | undefined;
	/** It names a leader, or it runs and nothing shows that it has none. */
	readonly mayVote: boolean;
	readonly hasAnswered: boolean;
}

export function haveOthersQuorum({ tally, ownId, mayVote }: OwnVotes): boolean {
	// A member that is not identified can be any of those that vote.
	const id = ownId ?? (mayVote ? tally.voting[0]?.id : undefined);
	return tally.voters.length > 0 && spareVotes(whileInterrupted(tally, id ?? '')) >= 0;
}

/** Why the member of a host must not be interrupted now. With one or two voters, it is enough that all others vote. */
export function findVoteObstacle(name: string, votes: OwnVotes): string | undefined {
	const { tally, ownId, mayVote } = votes;
	if (!mayVote || haveOthersQuorum(votes) || tally.voters.length === 1) {
		return undefined;
	}
	if (tally.voting.length === 0) {
		const unproved = t(
			'No read proves the vote of any member, so Quorum does not interrupt the member on {0}. Check that the hosts have curl and a valid client certificate for etcd, or make the change yourself.',
			name,
		);
		return [unproved, adviseDiagnosis()].join(' ');
	}
	const missing = tally.voters.filter(({ id }) => id !== ownId && !tally.voting.some(voter => voter.id === id));
	if (missing.length === 0) {
		return undefined;
	}
	const refusal = t(
		'etcd would lose quorum without the member on {0}. Not voting: {1}. Repair or replace what is not voting, then try again.',
		name,
		missing.map(labelOfMember).join(', '),
	);
	return [refusal, adviseDiagnosis()].join(' ');
}

/** For a cluster that has no quorum while this member restarts. */
export function describeOutage(name: string, voters: number): string | undefined {
	if (voters === 1) {
		return t('{0} has the only etcd member, so etcd is unavailable while it restarts.', name);
	}
	return voters === 2 ? t('With two members, etcd has no quorum while one of them restarts.') : undefined;
}
