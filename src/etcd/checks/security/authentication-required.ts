import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import type { Facts, Reply } from '../../../model/facts.ts';
import { answered, failedReplies } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Without valid credentials, some requests still work, so the report would look complete although data is missing. */
export default check({
	id: 'etcd/authentication-required',
	title: 'etcd requires authentication',
	remedy: 'Set a user and password for this connection. The user needs the root role or read permission.',
	severity: 'error',
	needs: [],
	helps: ['statuses', 'memberLists', 'serializableReads', 'linearizableReads', 'alarms'],
	*run({ statuses, memberLists, serializableReads, linearizableReads, alarms }) {
		const refused = [statuses, memberLists, serializableReads, linearizableReads, alarms].flatMap(unauthenticated);
		const [first] = refused;
		if (first) {
			const who = [...new Set(refused.map(reply => reply.memberName ?? reply.endpoint))].join(', ');
			yield {
				message: t('{0} (at {1})', first.silence.message, who),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['auth-token', 'client-cert-auth']),
			};
			return;
		}
		yield* answered(serializableReads, 'serializableReads');
	},
});

function unauthenticated(
	replies: Facts[keyof Pick<Facts, 'statuses' | 'memberLists' | 'serializableReads' | 'linearizableReads' | 'alarms'>],
) {
	// Safe because only the failures are used, which are the same for every type of answer.
	return failedReplies(replies as readonly Reply<unknown>[]).filter(
		({ silence }) => silence.stage === 'authentication',
	);
}
