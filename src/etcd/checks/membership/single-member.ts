import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers } from '../../analysis/cluster.ts';
import { t } from '../../../base/localize.ts';
import { composed } from '../../../procedures/remedy.ts';
import { howToGrow } from '../../../procedures/member-remedies.ts';

/** A single member is fine for tests. For important data it is a risk: its disk has the only copy. */
export default check({
	id: 'etcd/single-member',
	title: 'Cluster has a single voter',
	remedy: composed('For production, add two members on separate hosts, and take snapshots.', howToGrow),
	// Source: the failure-tolerance table of etcd's FAQ.
	severity: 'info',
	isHygiene: true,
	needs: ['memberLists'],
	helps: ['statuses'],
	*run(facts) {
		const voters = (yield* knownCurrentMembers(facts)).filter(member => !member.isLearner);
		if (voters.length === 1) {
			yield {
				message: t(
					'{0} is the only voter. If it fails, the cluster stops, and its disk has the only copy of the data.',
					voters[0]?.name ?? '',
				),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['initial-cluster']),
			};
		}
	},
});
