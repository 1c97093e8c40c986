import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Each election increases the term. A term that grows faster than once in half a second means that no candidate wins. */
export default check({
	id: 'etcd/term-growing',
	title: 'Leader elections fail repeatedly',
	remedy:
		'Find the member that does not receive heartbeats from the leader, and fix its network. Keep --pre-vote at its default, true.',
	severity: 'warning',
	symptomOf: ['outage', 'election'],
	needs: ['statuses'],
	helps: ['statusesLater'],
	*run({ statuses, statusesLater }) {
		if (statusesLater.length === 0) {
			yield* answered(statuses, 'statuses');
			yield { notApplicable: t('The members agreed on the leader and its term, so no second sample was taken.') };
			return;
		}
		const first = new Map(answersOf(statuses).map(({ endpoint, answer }) => [endpoint, answer.raftTerm]));
		for (const reply of yield* answered(ofCluster(statusesLater, statuses), 'statusesLater')) {
			const grown = reply.answer.raftTerm - (first.get(reply.endpoint) ?? reply.answer.raftTerm);
			if (grown > 1) {
				yield {
					message: t('{0}: the raft term increased by {1} within half a second.', labelOf(reply), grown),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['pre-vote', 'election-timeout'], reply),
				};
			}
		}
	},
});
