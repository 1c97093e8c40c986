import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import { answersOf } from '../../../model/reply.ts';
import { nameOf } from '../../../etcd/analysis/names.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { etcdctl } from '../../../etcd/steps/steps.ts';

/** A table of etcdctl has several leaders. It lacks the cluster IDs and the second sample that would show why. */
export default manualCause({
	id: 'etcd/several-leaders',
	title: 'Several members are leaders',
	needs: ['statuses'],
	uses: ['statusesLater'],
	explains: outageSymptoms,
	isFallback: true,
	*find({ statuses, statusesLater = [] }, findings) {
		const claims = answersOf(statuses).filter(({ answer }) => answer.leaderId === answer.memberId);
		const leaders = [...new Map(claims.map(each => [each.answer.memberId, each])).values()];
		const terms = leaders.map(({ answer }) => answer.raftTerm);
		// An election has one winner. Two outputs can be from before and after one election.
		const isProved = new Set(terms).size < terms.length;
		const isLikely = isProved || Math.max(...terms) - Math.min(...terms) > 1;
		if (!isLikely || statusesLater.length > 0 || findings.every(({ check }) => check !== 'etcd/leader-disagreement')) {
			return;
		}
		const names = namesOf(leaders.map(nameOf));
		yield {
			because: isProved
				? t('{0} are all leaders, so they belong to separate clusters', names)
				: t('{0} are all leaders, so they probably belong to separate clusters', names),
			evidence: leaders.map(each =>
				t(
					'{0} is the leader in term {1}, at raft index {2}.',
					nameOf(each),
					each.answer.raftTerm,
					each.answer.raftIndex,
				),
			),
			action: [
				manual(t('Compare their member lists. If they differ, each cluster has its own data.'), {
					warning: t('Remove no member and no data before you know which cluster has the data that you need.'),
					calls: leaders.map(each => etcdctl(stepMember(each), 'member', 'list')),
				}),
			],
			impact: 'writes',
		};
	},
});
