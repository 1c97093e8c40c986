import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { formatBytes, GiB } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { quotasOf } from '../../analysis/quotas.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { loweredQuotaOf } from '../../analysis/quota-proposal.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation } from '../../../procedures/remedy.ts';

/** A very large database is slow to start, to send to a new member, and to defragment, which blocks the member. */
export default check({
	id: 'etcd/quota-above-maximum',
	title: 'Space quota is above the recommended maximum',
	remedy: byInstallation({
		usual:
			'Keep the database small: delete keys that are not needed, run `quorum compact`, or split the data across several clusters. Compaction permanently deletes older values of keys.',
		statefulSet:
			'Keep the database small: delete keys that are not needed, compact the history, or split the data across several clusters. Compaction permanently deletes older values of keys.',
	}),
	severity: 'warning',
	isHygiene: true,
	needs: ['statuses'],
	helps: ['metrics'],
	params: {
		maximumBytes: {
			default: 8 * GiB,
			unit: 'bytes',
			description: 'Maximum space quota',
			source: 'MaxQuotaBytes in etcd’s quota.go: "quota exceeds the maximum value"',
		},
	},
	*run(facts, { maximumBytes }) {
		for (const [reply, quota] of yield* quotasOf(facts)) {
			if (quota > maximumBytes) {
				yield {
					message: t(
						'{0} has a space quota of {1}. The recommended maximum is {2}.',
						labelOf(reply),
						formatBytes(quota),
						formatBytes(maximumBytes),
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['quota-backend-bytes'], reply),
					...lowering(facts, maximumBytes),
				};
			}
		}
	},
});

function lowering(facts: Pick<Facts, 'statuses' | 'metrics'>, bytes: number): Pick<Problem, 'proposal' | 'remedy'> {
	const { proposal } = loweredQuotaOf(facts, bytes);
	const remedy = t(
		'The database is small: set --quota-backend-bytes={0} on every member. Restart one member at a time, and only while the cluster tolerates a failure.',
		String(bytes),
	);
	return proposal ? { proposal, remedy } : {};
}
