import { currentMembers, isStarted } from '../analysis/cluster.ts';
import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { attendanceOf, votersOf } from '../analysis/quorum.ts';
import { outageSymptoms } from '../analysis/symptoms.ts';
import { cause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';

/** A new voter counts for quorum at once: `member add` on a single member stops it until the second one has started. */
export default cause({
	id: 'etcd/member-never-started',
	title: 'New member has not started',
	needs: ['statuses', 'memberLists'],
	explains: [...outageSymptoms, 'etcd/member-not-started', 'etcd/even-member-count', 'etcd/too-many-members'],
	*find(facts, findings) {
		const start = t('Start it with `--initial-cluster-state=existing` and all members in `--initial-cluster`.');
		const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
		const added = currentMembers(facts).filter(member => !isStarted(member));
		const { possible, quorum } = attendanceOf(votersOf(facts));
		for (const { id, peerUrls, isLearner } of added) {
			// If more voters are missing, starting this one does not restore quorum.
			const isDecisive = !isLearner && possible + added.length >= quorum;
			yield {
				because: t('the new member {0} has never started', peerUrls.join(',')),
				evidence: isLearner ? [] : [t('It has counted toward quorum since `etcdctl member add`.')],
				action: isLost
					? t('{0} Without quorum, it cannot be removed.', start)
					: t('{0} Or run `etcdctl member remove {1}`.', start, id),
				impact: isLearner ? 'load' : isLost && isDecisive ? 'outage' : 'redundancy',
				anchor: etcdFlagAnchor(['initial-cluster']),
				...(!isDecisive && {
					explains: findings.filter(({ subject }) => subject.kind === 'member' && subject.id === id),
				}),
			};
		}
	},
});
