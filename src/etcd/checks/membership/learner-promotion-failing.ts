import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers } from '../../analysis/cluster.ts';
import { newestOf, samplesOf, sinceStartWords, totalOf } from '../../analysis/counters.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { promote } from '../../../procedures/member-remedies.ts';

/** A learner does not count for quorum: until it is promoted, the cluster does not tolerate more failures. */
export default check({
	id: 'etcd/learner-promotion-failing',
	title: 'Learner promotion failed',
	remedy: promote(
		'Wait until the learner has caught up with the leader, then run `quorum member promote NAME`. If it does not catch up, check its disk and network.',
	),
	// Source: the counter etcd_server_learner_promote_failures, which is absent until the first failure.
	severity: 'warning',
	needs: ['metrics', 'now'],
	helps: ['memberLists', 'statuses'],
	*run(facts) {
		const members = yield* knownCurrentMembers(facts);
		if (members.length > 0 && !members.some(({ isLearner }) => isLearner)) {
			yield { notApplicable: t('The cluster has no learner.') };
			return;
		}
		for (const reply of yield* answered(facts.metrics, 'metrics')) {
			const failures = samplesOf(newestOf(reply), 'etcd_server_learner_promote_failures').filter(
				({ value }) => value > 0,
			);
			if (failures.length > 0) {
				const [name, count, since] = [labelOf(reply), totalOf(failures), sinceStartWords(newestOf(reply), facts.now)];
				const reasons = failures.map(({ labels }) => labels['Reason'] ?? '').join(', ');
				yield {
					message:
						count === 1
							? t('{0}: learner promotion failed once {1}: {2}', name, since, reasons)
							: t('{0}: learner promotion failed {1} times {2}: {3}', name, count, since, reasons),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['initial-cluster', 'data-dir'], reply),
				};
			}
		}
	},
});
