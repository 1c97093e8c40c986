import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { clusterIdOf } from '../../../model/members.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { findSeparateClusters } from '../../../model/separate-clusters.ts';
import { t } from '../../../base/localize.ts';
import { composed, onlyIf } from '../../../procedures/remedy.ts';
import { howToReplace } from '../../../procedures/member-remedies.ts';

/** An endpoint belongs to another cluster, or a member created its own instead of joining. Clients read different data. */
export default check({
	id: 'etcd/cluster-ids-differ',
	title: 'Endpoints belong to different clusters',
	remedy: composed(
		'Remove the endpoint of the other cluster.',
		onlyIf(
			'If the member should belong to this cluster, save a snapshot of both and compare them with `quorum inspect PATH diff OTHER`. Continue only if this cluster has all data.',
			howToReplace,
		),
	),
	severity: 'error',
	guards: 'identity',
	needs: ['statuses'],
	uses: ['memberLists', 'metrics', 'hashes'],
	*run(facts) {
		const { statuses } = facts;
		const separate = findSeparateClusters(facts).map(({ status }) => status);
		const remedy = t(
			'If they should be one cluster, save a snapshot of each, and compare them with `quorum inspect PATH diff OTHER`. The cluster keeps the data of only one.',
		);
		const judged = clusterIdOf({ statuses });
		for (const reply of yield* answered(statuses, 'statuses')) {
			const anchor = etcdFlagAnchor(['initial-cluster-state', 'initial-cluster-token', 'initial-cluster'], reply);
			const found = { subject: subjectOf(reply), anchor };
			if (reply.answer.clusterId !== judged) {
				yield {
					message: t(
						'{0} belongs to cluster {1}. This report covers cluster {2}.',
						labelOf(reply),
						reply.answer.clusterId,
						judged,
					),
					...(separate.length > 0 && { remedy }),
					...found,
				};
			} else if (separate.filter(({ answer }) => answer.clusterId === judged).indexOf(reply) > 0) {
				yield {
					message: t('{0} is a cluster of its own, although it has the same cluster ID {1}.', labelOf(reply), judged),
					remedy,
					// Their member IDs can be equal, too.
					data: { endpoint: reply.endpoint },
					...found,
				};
			}
		}
	},
});
