import { etcdPodsIn } from '../analysis/etcd/etcd-pods.ts';
import { aboutNode, nodeSymptoms } from '../analysis/node-symptoms.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { manualCause } from '../../engine/cause.ts';
import { explainLog, type LogReason } from '../../logs/explain.ts';
import { t } from '../../base/localize.ts';
import type { ManualStep, Step } from '../../model/action.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import { currentMembers } from '../../etcd/analysis/cluster.ts';
import { votersOf } from '../../etcd/analysis/quorum.ts';
import { stopAndReplace, type MemberFacts } from '../../etcd/steps/member-steps.ts';
import { quorumOf } from '../../model/members.ts';

/** The last log lines of a member contain the reason for its exit. */
export default manualCause({
	id: 'kubernetes/etcd-exits',
	title: 'etcd does not run on a node',
	needs: ['pods', 'podLogs', 'now'],
	uses: ['statuses', 'memberLists', 'metrics', 'manifests', 'hosts'],
	explains: nodeSymptoms,
	*find({ pods, podLogs, ...facts }, findings) {
		for (const { namespace, name, node, memberName } of etcdPodsIn(pods.objects)) {
			const lines = podLogs.filter(log => log.pod === name && log.namespace === namespace).flatMap(log => log.lines);
			const reason = explainLog(lines, 'etcd', memberName || node).reasons.find(each => !each.isSymptom);
			// A member that has a leader can still log the faults of its clients.
			const works = votersOf({ statuses: [], memberLists: [], ...facts }).some(
				({ member, state }) => member.name === memberName && state === 'answered',
			);
			if (reason && !works) {
				yield {
					because: reason.because,
					evidence: [t('Log of {0}: {1}', name, wholeMessage(reason.line))],
					action: actionOf(reason, memberName, { statuses: [], memberLists: [], pods, ...facts }),
					impact: 'redundancy',
					anchor: { kind: 'flag', component: 'etcd', flags: ['data-dir'], member: memberName },
					explains: findings.filter(finding => aboutNode(finding, node)),
				};
			}
		}
	},
});

/** A member can only be replaced while the others have quorum. */
function actionOf({ steps, needsReplacement }: LogReason, name: string, facts: MemberFacts): ManualStep[] {
	const listed = currentMembers(facts).find(member => member.name === name);
	const voters = votersOf(facts);
	const others = voters.filter(({ member, state }) => state === 'answered' && member.id !== listed?.id);
	const restores = { members: listed && [listedMember(listed)], effect: 'restores' } as const;
	return listed && needsReplacement && others.length >= quorumOf(voters.length)
		? stopAndReplace(listed, facts).map(asManual)
		: steps.map((step, index) => asManual(index === steps.length - 1 ? { ...step, ...restores } : step));
}

/** Only a log shows this cause, so a person decides on each step. */
function asManual(step: Step): ManualStep {
	return { ...step, kind: 'manual' };
}
