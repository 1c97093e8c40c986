import { etcdPodsIn } from '../analysis/etcd-pods.ts';
import { aboutNode, nodeSymptoms } from '../analysis/node-symptoms.ts';
import { plain } from '../../base/plain.ts';
import { manualCause } from '../../engine/cause.ts';
import { exitReasonIn } from '../../logs/exit-reasons.ts';
import { t } from '../../base/localize.ts';
import { manual } from '../../model/action.ts';
import { stepMember } from '../../etcd/analysis/votes.ts';

/** The last log lines of a member contain the reason for its exit. */
export default manualCause({
	id: 'kubernetes/etcd-exits',
	title: 'etcd does not run on a node',
	needs: ['pods', 'podLogs'],
	uses: ['statuses'],
	explains: nodeSymptoms,
	*find({ pods, podLogs, statuses = [] }, findings) {
		for (const { namespace, name, node, memberName } of etcdPodsIn(pods.objects)) {
			const lines = podLogs.filter(log => log.pod === name && log.namespace === namespace).flatMap(log => log.lines);
			const reason = exitReasonIn(lines, memberName || node);
			if (reason) {
				yield {
					because: reason.because,
					evidence: [t('Log of {0}: {1}', name, plain(reason.line, 200))],
					action: [
						manual(reason.action, {
							members: statuses.filter(reply => reply.memberName === memberName).map(stepMember),
							effect: 'restores',
						}),
					],
					impact: 'redundancy',
					anchor: { kind: 'flag', component: 'etcd', flags: ['data-dir'], member: memberName },
					explains: findings.filter(finding => aboutNode(finding, node)),
				};
			}
		}
	},
});
