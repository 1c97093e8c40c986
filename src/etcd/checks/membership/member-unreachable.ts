import { check } from '../../../engine/check.ts';
import { labelOf, failedReplies, subjectOf, omitted } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** An unreachable member does not take part in decisions. One more failure can cause quorum loss. */
export default check({
	id: 'etcd/member-unreachable',
	title: 'Member is not reachable',
	remedy:
		'Check that the etcd process is running and that its client port is reachable. If it stopped, the end of its log shows why.',
	// Source: alert etcdMembersDown of etcd's mixin.
	severity: 'error',
	symptomOf: ['outage'],
	needs: ['statuses'],
	*run({ statuses }) {
		yield* omitted(statuses, 'statuses');
		for (const silent of failedReplies(statuses)) {
			if (['dns', 'tcp', 'deadline'].includes(silent.silence.stage)) {
				yield {
					message: t('{0} is not reachable: {1}', labelOf(silent), silent.silence.message),
					subject: subjectOf(silent),
					anchor: {
						kind: 'flag',
						component: 'etcd',
						flags: ['listen-client-urls'],
						...(silent.memberName && { member: silent.memberName }),
					},
				};
			}
		}
	},
});
