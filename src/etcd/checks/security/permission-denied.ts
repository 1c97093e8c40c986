import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { answersOf, failedReplies, type FailedReply } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Without these permissions, parts of the diagnosis are missing. */
export default check({
	id: 'etcd/permission-denied',
	title: 'User does not have permission for the full diagnosis',
	remedy: 'Run the diagnosis as a user with the root role. The member list, alarms and hashes require it.',
	severity: 'warning',
	needs: [],
	helps: ['statuses', 'memberLists', 'alarms', 'hashes', 'authentication', 'serializableReads'],
	*run({ statuses, memberLists, alarms, hashes, authentication, serializableReads }) {
		const denied: readonly [string, readonly FailedReply[]][] = [
			[t('the status'), failedReplies(statuses)],
			[t('the member list'), failedReplies(memberLists)],
			[t('the alarms'), failedReplies(alarms)],
			[t('the data hash'), failedReplies(hashes)],
			[t('the authentication state'), failedReplies(authentication)],
		];
		const questions = denied.filter(([, silent]) => silent.some(isDenied));
		const reason = denied.flatMap(([, silent]) => silent).find(isDenied)?.silence.message;
		if (reason !== undefined) {
			yield {
				message: t(
					'This user does not have permission to read {0}. {1}',
					questions.map(([question]) => question).join(', '),
					reason,
				),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['auth-token', 'client-cert-auth']),
			};
		}
		const isBarred = answersOf(serializableReads).some(({ answer }) => answer.denied);
		if (reason === undefined && isBarred) {
			yield {
				message: t('This user cannot read any keys. The diagnosis does not need them and is complete.'),
				remedy: t('To browse keys, use a user with a role that can read them.'),
				severity: 'info',
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['auth-token', 'client-cert-auth']),
			};
		}
		const unasked = [
			...new Set(
				failedReplies(statuses)
					.filter(reply => !isDenied(reply))
					.map(reply => reply.endpoint),
			),
		];
		if (unasked.length > 0) {
			yield { unknown: t('The permissions on {0} are not known.', unasked.join(', ')), missing: ['statuses'] };
		}
	},
});

function isDenied({ silence }: FailedReply): boolean {
	return silence.stage === 'permission';
}
