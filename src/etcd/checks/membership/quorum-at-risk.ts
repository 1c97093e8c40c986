import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers, labelOfMember } from '../../analysis/cluster.ts';
import { attendanceOf, votersOf } from '../../analysis/quorum.ts';
import { t } from '../../../base/localize.ts';
import { composed } from '../../../procedures/remedy.ts';
import { replaceIfLost } from '../../../procedures/member-remedies.ts';

/** Only as many voters are available as quorum requires: the next failure or restart stops all writes. */
export default check({
	id: 'etcd/quorum-at-risk',
	title: 'One more failure loses quorum',
	remedy: composed(
		'Start the missing voter again with its data, before any maintenance on the other members.',
		replaceIfLost,
	),
	// Source: the failure-tolerance table of etcd's FAQ; tolerance 0.
	severity: 'warning',
	symptomOf: ['outage'],
	needs: ['memberLists'],
	helps: ['statuses', 'peerConnections', 'metrics'],
	*run(facts) {
		const voters = votersOf(facts);
		const { count, quorum, alive, possible } = attendanceOf(voters);
		if (count === 0) {
			yield* knownCurrentMembers(facts);
		} else if (count === 1) {
			yield { notApplicable: t('A cluster with a single voter tolerates no failures.') };
		} else if (possible < quorum) {
			yield { notApplicable: t('Quorum is already lost.') };
		} else if (alive === count && count === quorum) {
			yield { notApplicable: t('Both voters are healthy; etcd/even-member-count reports that there are only two.') };
		} else if (possible === quorum) {
			yield {
				message: voters.some(({ state }) => state === 'not-asked')
					? t(
							'One more failure loses quorum: at most {0} of {1} {1|voter|voters} can vote, {2} {2|is|are} required.',
							possible,
							count,
							quorum,
						)
					: t(
							'One more failure loses quorum: {0} of {1} {1|voter|voters} {0|is|are} healthy, {2} {2|is|are} required.',
							alive,
							count,
							quorum,
						),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['initial-cluster']),
			};
		} else if (alive <= quorum) {
			const unseen = voters.filter(({ state }) => state === 'silent' || state === 'not-asked');
			const names = unseen.map(({ member }) => labelOfMember(member)).join(', ');
			yield { unknown: t('The state of these voters is not known: {0}.', names), missing: ['statuses'] };
		}
	},
});
