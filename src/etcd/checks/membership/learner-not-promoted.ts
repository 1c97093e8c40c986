import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { isStarted, knownCurrentMembers, labelOfMember, ofCluster, subjectOfMember } from '../../analysis/cluster.ts';
import type { Facts } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { howToRemove, promote } from '../../../procedures/member-remedies.ts';
import { composed, onlyIf } from '../../../procedures/remedy.ts';

/** A learner has no vote and serves few requests, so it does not improve failure tolerance. */
export default check({
	id: 'etcd/learner-not-promoted',
	title: 'Learner has not been promoted',
	remedy: promote(
		composed(
			'Run `quorum member promote NAME` once it is in sync.',
			onlyIf('Continue only if the learner is not wanted.', howToRemove),
		),
	),
	severity: 'warning',
	needs: ['memberLists'],
	helps: ['statuses'],
	params: {
		readyPercent: {
			default: 90,
			unit: 'percent',
			description: "Share of the leader's log that a learner must have before etcd promotes it",
			source: 'readyPercentThreshold in etcd’s server.go: 0.9',
		},
	},
	*run(facts, { readyPercent }) {
		for (const member of yield* knownCurrentMembers(facts)) {
			if (member.isLearner && isStarted(member)) {
				yield {
					message: sentenceOf(labelOfMember(member), progressOf(member.id, facts.statuses), readyPercent),
					subject: subjectOfMember(member),
					anchor: etcdFlagAnchor(['initial-cluster-state', 'initial-cluster'], { memberName: member.name }),
				};
			}
		}
	},
});

function sentenceOf(who: string, percent: number | undefined, readyPercent: number): string {
	if (percent === undefined) {
		return t('{0} is a learner. It is not known whether it is in sync with the leader.', who);
	}
	return percent >= readyPercent
		? t('{0} is a learner and in sync with the leader ({1} % of its log). It can be promoted.', who, percent)
		: t(
				'{0} is a learner and not in sync: it has {1} % of the leader’s log, but needs {2} %.',
				who,
				percent,
				readyPercent,
			);
}

/** Applied index of the learner in percent of the leader's committed index, rounded down. */
function progressOf(id: string, statuses: Facts['statuses']): number | undefined {
	const seen = answersOf(ofCluster(statuses, statuses)).map(({ answer }) => answer);
	const learner = seen.find(status => status.memberId === id);
	const leader = seen.find(status => status.leaderId === status.memberId);
	return learner && leader
		? Math.min(100, Math.floor((learner.raftAppliedIndex / Math.max(1, leader.raftIndex)) * 100))
		: undefined;
}
