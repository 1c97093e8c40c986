import { t } from '../base/localize.ts';
import { spareVotes, type Tally } from '../etcd/analysis/quorum.ts';
import { quorumOf } from '../model/members.ts';

export function tallyInWords({ voters, voting }: Tally): string {
	return t(
		'{0} of {1} voters can vote, and quorum requires {2}.',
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
			? t('{0} voters ({1} can vote)', length, tally.voting.length)
			: t('{0} voters', length);
	const spare = spareVotes(tally);
	if (spare > 1) {
		return t('{0}, quorum {1}, tolerates {2} failures', count, quorumOf(length), spare);
	}
	return spare === 1
		? t('{0}, quorum {1}, tolerates 1 failure', count, quorumOf(length))
		: t('{0}, quorum {1}, tolerates no failures', count, quorumOf(length));
}
