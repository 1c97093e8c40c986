import { formatRoughly } from '../../../base/rough-duration.ts';
import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { historyFacts, readHistories } from '../../analysis/history/member-history.ts';

/**
 * A member that ends again and again can respond at any one moment, but requests fail at each end, and the cluster cannot
 * rely on its vote. Quorum must have seen it down: the ends that only a peer has counted can be planned restarts.
 */
export default check({
	id: 'etcd/member-crash-loop',
	title: 'Member keeps crashing',
	remedy:
		'Read the log of its previous run, and look for an out-of-memory kill or a failed liveness probe. Do not restart other members meanwhile.',
	severity: 'error',
	symptomOf: ['outage'],
	needs: [],
	helps: ['statuses', 'metrics'],
	uses: historyFacts,
	*run(facts) {
		const histories = readHistories(facts);
		for (const { member, state, ends, lastStart, at } of histories) {
			if (state === 'crash-loop') {
				yield {
					message:
						lastStart === undefined
							? t('{0} has dropped out {1} {1|time|times}.', labelOf(member), ends)
							: t(
									'{0} has dropped out {1} {1|time|times}; it last started {2} ago.',
									labelOf(member),
									ends,
									formatRoughly(at - lastStart),
								),
					subject: subjectOf(member),
					anchor: etcdFlagAnchor(['data-dir'], member),
				};
			}
		}
		if (histories.every(({ lastStart }) => lastStart === undefined)) {
			yield { unknown: t('It is not known when the members started.'), missing: ['metrics'] };
		}
	},
});
