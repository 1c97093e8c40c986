import { check } from '../../../engine/check.ts';
import { isDown } from '../../analysis/quorum.ts';
import type { Reply } from '../../../model/facts.ts';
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
	needs: [],
	helps: ['statuses', 'health'],
	*run({ statuses, health }) {
		// Without a client certificate, only the health page of a member can be asked for.
		const replies: readonly Reply<unknown>[] = statuses.length > 0 ? statuses : health;
		yield* omitted(replies, 'statuses');
		if (statuses.length === 0 && !failedReplies(health).some(isDown)) {
			yield { unknown: t('A health page does not show whether its member serves clients.'), missing: ['statuses'] };
		}
		for (const silent of failedReplies(replies)) {
			if (isDown(silent)) {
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
