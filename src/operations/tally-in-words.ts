import { t } from '../base/localize.ts';
import { spareVotes, type Tally } from '../etcd/analysis/quorum.ts';
import { quorumOf } from '../model/members.ts';

export function tallyInWords({ voters, voting }: Tally): string {
	return t(
		'{0} of {1} {1|voter|voters} can vote, and quorum requires {2}.',
		voting.length,
		voters.length,
		quorumOf(voters.length),
	);
}

/** `3 voters, quorum 2, tolerates 1 failure`. */
export function toleranceInWords(tally: Tally): string {
	const { length } = tally.voters;
	const count =
		tally.voting.length < length
			? t('{0} {0|voter|voters} ({1} can vote)', length, tally.voting.length)
			: t('{0} {0|voter|voters}', length);
	const spare = spareVotes(tally);
	return spare > 0
		? t('{0}, quorum {1}, tolerates {2} {2|failure|failures}', count, quorumOf(length), spare)
		: t('{0}, quorum {1}, tolerates no failures', count, quorumOf(length));
}
