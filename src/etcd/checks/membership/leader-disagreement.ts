import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared, ofCluster } from '../../analysis/cluster.ts';
import type { Status } from '../../../model/facts.ts';
import { answersOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { unconfirmed } from '../../analysis/unconfirmed.ts';

/**
 * Members that follow different leaders are separated by a network partition: one leader was replaced and does not know
 * it yet. This is normal for a moment during an election, so a second sample is taken.
 */
export default check({
	id: 'etcd/leader-disagreement',
	title: 'Members disagree about the leader',
	remedy:
		'Check for a network partition. Every member must reach the peer port of every other member, in both directions.',
	severity: 'error',
	symptomOf: ['outage', 'election'],
	needs: ['statuses'],
	helps: ['statusesLater', 'memberLists'],
	*run({ statuses, statusesLater, memberLists }) {
		const first = yield* compared(statuses, 'statuses', { statuses, memberLists });
		if (!disagree(first)) {
			return;
		}
		const later = answersOf(ofCluster(statusesLater, statuses));
		if (statusesLater.length === 0) {
			// Saved data has one sample. An older term can mean that an election has just ended.
			yield {
				message: t('The members disagree about the leader: {0}.', first.filter(hasLeader).map(leaderWords).join('; ')),
				severity: 'warning',
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls']),
			};
		} else if (later.length < 2) {
			yield {
				unknown: unconfirmed(
					t('The members disagreed about the leader, but there is no second sample to confirm it.'),
					statusesLater,
				),
				missing: ['statusesLater'],
			};
		} else if (disagree(later)) {
			yield {
				message: t(
					'In both samples, the members disagree about the leader: {0}.',
					later.filter(hasLeader).map(leaderWords).join('; '),
				),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls']),
			};
		}
	},
});

/** `etcd/no-leader` reports members without a leader. */
function hasLeader({ answer }: Answered<Status>): boolean {
	return answer.leaderId !== '0';
}

/** The same leader in two terms was elected again between the answers. */
function disagree(replies: readonly Answered<Status>[]): boolean {
	return new Set(replies.filter(hasLeader).map(({ answer }) => answer.leaderId)).size > 1;
}

function leaderWords({ endpoint, memberName, answer }: Answered<Status>): string {
	return t('{0} follows {1} in term {2}', memberName ?? endpoint, answer.leaderId || '?', answer.raftTerm);
}
