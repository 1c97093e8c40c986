import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { isStarted, knownCurrentMembers, subjectOfMember } from '../../analysis/cluster.ts';
import { attendanceOf, votersOf } from '../../analysis/quorum.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation, composed, onlyIf, stepsOfRemedy, unlessManaged } from '../../../procedures/remedy.ts';
import { howToRemove } from '../../../procedures/member-remedies.ts';

const startIt = composed('Start it with --initial-cluster-state=existing and the full --initial-cluster.');

/** A voter that was added but never started counts for quorum and cannot vote. */
export default check({
	id: 'etcd/member-not-started',
	title: 'Member was added but never started',
	remedy: composed(
		byInstallation({
			usual: unlessManaged(startIt, 'Read the log of its node: this installation starts its members by itself.'),
			statefulSet: at => stepsOfRemedy(startIt, at),
		}),
		onlyIf('Continue only if the new member is not wanted, or its machine is gone.', howToRemove),
	),
	severity: 'warning',
	needs: ['memberLists'],
	helps: ['statuses'],
	*run(facts) {
		const { possible, quorum } = attendanceOf(votersOf(facts));
		for (const member of yield* knownCurrentMembers(facts)) {
			if (!isStarted(member)) {
				const peers = member.peerUrls.join(', ');
				yield {
					message: member.isLearner
						? t('Learner {0} ({1}) was added but never joined.', member.id, peers)
						: t('Voter {0} ({1}) was added but never joined. It counts toward quorum.', member.id, peers),
					// Error if there may be no quorum without it.
					severity: !member.isLearner && possible < quorum ? 'error' : 'warning',
					subject: subjectOfMember(member),
					anchor: etcdFlagAnchor(['initial-cluster']),
				};
			}
		}
	},
});
