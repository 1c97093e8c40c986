import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { quotasOf } from '../../analysis/quotas.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { raisedQuotaOf } from '../../analysis/quota-proposal.ts';
import { t } from '../../../base/localize.ts';

/** The quota stops a client that writes too much before the disk is full. A full disk is harder to recover from. */
export default check({
	id: 'etcd/quota-disabled',
	title: 'Space quota is disabled',
	remedy: 'Set --quota-backend-bytes to a positive value, the same on every member.',
	needsRestart: true,
	// Source: etcd's log "disabled backend quota"; a negative quota disables it.
	severity: 'warning',
	isHygiene: true,
	needs: ['statuses'],
	helps: ['metrics'],
	*run(facts) {
		for (const [reply, quota] of yield* quotasOf(facts)) {
			if (quota < 0) {
				yield {
					message: t('{0} has no space quota.', labelOf(reply)),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['quota-backend-bytes'], reply),
					...raisedQuotaOf(facts, quota),
				};
			}
		}
	},
});
