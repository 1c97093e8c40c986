import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { formatBytes, GiB } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { quotasOf } from '../../analysis/quotas.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { raisedQuotaOf } from '../../analysis/quota-proposal.ts';
import { t } from '../../../base/localize.ts';

/** DefaultQuotaBytes in etcd's quota.go. */
const defaultQuotaBytes = 2 * GiB;

/** More than half of the default quota is used. A busy day can use the rest. */
export default check({
	id: 'etcd/quota-default-for-large-database',
	title: 'Large database uses the default space quota',
	remedy: 'Set --quota-backend-bytes explicitly, up to 8 GiB, and to the same value on every member.',
	needsRestart: true,
	severity: 'info',
	isHygiene: true,
	needs: ['statuses'],
	helps: ['metrics'],
	params: {
		largeBytes: {
			default: GiB,
			unit: 'bytes',
			description: 'Maximum database size with the default space quota',
			source: 'Quorum default: half of the default space quota',
		},
	},
	*run(facts, { largeBytes }) {
		for (const [reply, quota] of yield* quotasOf(facts)) {
			if (quota === defaultQuotaBytes && reply.answer.dbSizeBytes > largeBytes) {
				yield {
					message: t(
						'{0} has a database of {1} and the default space quota of {2}.',
						labelOf(reply),
						formatBytes(reply.answer.dbSizeBytes),
						formatBytes(quota),
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['quota-backend-bytes'], reply),
					...raisedQuotaOf(facts, quota),
				};
			}
		}
	},
});
