import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { clusterIdOf } from '../../../model/members.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** An endpoint belongs to another cluster, or a member created its own instead of joining. Clients read different data. */
export default check({
	id: 'etcd/cluster-ids-differ',
	title: 'Endpoints belong to different clusters',
	remedy:
		'Remove the endpoint of the other cluster. If the member should belong to this cluster, save a snapshot of both and compare them with `quorum inspect PATH diff OTHER`. If this cluster has all data, run `quorum member replace NAME`.',
	severity: 'error',
	needs: ['statuses'],
	*run({ statuses }) {
		const judged = clusterIdOf({ statuses });
		for (const reply of yield* answered(statuses, 'statuses')) {
			if (reply.answer.clusterId !== judged) {
				yield {
					message: t(
						'{0} belongs to cluster {1}. This report covers cluster {2}.',
						labelOf(reply),
						reply.answer.clusterId,
						judged,
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['initial-cluster-state', 'initial-cluster-token', 'initial-cluster'], reply),
				};
			}
		}
	},
});
