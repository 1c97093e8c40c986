import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { withoutStrangers } from '../../analysis/cluster.ts';
import { attendanceOf, isCutOffFromMajority, isDown, isEndedByElection, votersOf } from '../../analysis/quorum.ts';
import { answersOf, failedReplies } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { composed } from '../../../procedures/remedy.ts';
import { howToRecover } from '../../../procedures/member-remedies.ts';

/** Without a majority of voters, etcd serves no writes and no linearizable reads, and Kubernetes cannot change anything. */
export default check({
	id: 'etcd/quorum-lost',
	title: 'Cluster has lost quorum',
	remedy: composed(
		'Start the failed members again with their data. Only if that is not possible, recover the cluster.',
		howToRecover,
	),
	severity: 'error',
	symptomOf: ['outage'],
	needs: ['memberLists'],
	helps: ['statuses', 'linearizableReads', 'peerConnections', 'metrics'],
	uses: ['hosts'],
	*run(facts) {
		const { statuses, linearizableReads } = facts;
		const reads = withoutStrangers(linearizableReads, facts);
		if (answersOf(reads).length > 0) {
			return;
		}
		const voters = votersOf(facts);
		const { count, quorum, alive, possible } = attendanceOf(voters);
		const found = { subject: { kind: 'cluster' }, anchor: etcdFlagAnchor(['initial-cluster']) } as const;
		if (count > 0 && possible < quorum) {
			if (isCutOffFromMajority(failedReplies(reads), voters, facts.hosts)) {
				yield {
					...found,
					message: t(
						'This host has no route to a majority of the {0} {0|voter|voters}. They may still have quorum.',
						count,
					),
					remedy: t('Restore the network of this host, or diagnose from another member. Do not restore a snapshot.'),
				};
				return;
			}
			yield {
				...found,
				message: voters.some(({ state }) => state === 'not-asked')
					? t(
							'Quorum is lost: at most {0} of {1} {1|voter|voters} can vote, {2} {2|is|are} required.',
							possible,
							count,
							quorum,
						)
					: t(
							'Quorum is lost: {0} of {1} {1|voter|voters} {0|responds|respond}, {2} {2|is|are} required.',
							alive,
							count,
							quorum,
						),
			};
			return;
		}
		// No read succeeded within the timeout, which is longer than an election, unless an election ended the read.
		const isElected = failedReplies(reads).some(({ silence }) => isEndedByElection(silence));
		const leaderless = answersOf(withoutStrangers(statuses, facts)).filter(isLeaderless).length;
		if (count > 0 && leaderless >= quorum && !isElected) {
			yield {
				...found,
				message: t(
					'Quorum is lost: {0} of {1} {1|voter|voters} {0|responds|respond}, but {2} of them {2|has|have} no leader.',
					alive,
					count,
					leaderless,
				),
				remedy: t(
					'Enough voters run. Find out why they elect no leader: the network between them, their disks or their CPU. Do not restore a snapshot.',
				),
			};
			return;
		}
		const reason = failedReplies(reads).find(reply => !isDown(reply))?.silence.message;
		yield {
			unknown: t('No member responded to a linearizable read: {0}', reason ?? t('no member was reachable.')),
			missing: ['linearizableReads'],
		};
	},
});

function isLeaderless({ answer }: { readonly answer: { readonly leaderId: string; readonly isLearner: boolean } }) {
	return answer.leaderId === '0' && !answer.isLearner;
}
