import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers } from '../../analysis/cluster.ts';
import { t } from '../../../base/localize.ts';
import { quorumOf } from '../../../model/members.ts';
import { composed } from '../../../procedures/remedy.ts';
import { howToGrow, howToShrink } from '../../../procedures/member-remedies.ts';

/** Four voters tolerate one failure, the same as three. Two tolerate none. */
export default check({
	id: 'etcd/even-member-count',
	title: 'Cluster has an even number of voters',
	remedy: composed('Use an odd number of voters.', howToGrow, howToShrink),
	// Source: etcd's FAQ, "Why an odd number of cluster members?".
	severity: 'warning',
	isHygiene: true,
	needs: ['memberLists'],
	helps: ['statuses'],
	*run(facts) {
		const voters = (yield* knownCurrentMembers(facts)).filter(member => !member.isLearner).length;
		if (voters > 0 && voters % 2 === 0) {
			const tolerated = voters - quorumOf(voters);
			yield {
				message:
					tolerated === 0
						? t('With two voters, one failure loses quorum, so there is more risk than with one.')
						: t('{0} voters tolerate no more failures than {1} voters.', voters, voters - 1),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['initial-cluster']),
			};
		}
	},
});
