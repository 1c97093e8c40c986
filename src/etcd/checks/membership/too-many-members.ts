import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers } from '../../analysis/cluster.ts';
import { t } from '../../../base/localize.ts';
import { composed } from '../../../procedures/remedy.ts';
import { howToShrink } from '../../../procedures/member-remedies.ts';

/** Every write waits for a majority. More than five voters make writes slower and improve safety only slightly. */
export default check({
	id: 'etcd/too-many-members',
	title: 'Cluster has too many voters',
	remedy: composed(
		'Use fewer voters, and change one at a time. Five voters tolerate two failures. For distant clients, serve reads from learners or caches.',
		howToShrink,
	),
	severity: 'warning',
	isHygiene: true,
	needs: ['memberLists'],
	helps: ['statuses'],
	params: {
		maximum: {
			default: 7,
			unit: 'count',
			description: 'Maximum number of voters',
			source: 'etcd FAQ: no more than seven, five recommended',
		},
	},
	*run(facts, { maximum }) {
		const voters = (yield* knownCurrentMembers(facts)).filter(member => !member.isLearner).length;
		if (voters > maximum) {
			yield {
				message: t('The cluster has {0} voters. More than {1} slow down every write.', voters, maximum),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['initial-cluster']),
			};
		}
	},
});
