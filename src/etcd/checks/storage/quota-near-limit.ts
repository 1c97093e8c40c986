import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { GiB, formatBytes } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import type { Facts, From, Status } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { metricValue } from '../../analysis/counters.ts';
import { quotasOf } from '../../analysis/quotas.ts';
import { fitsAfterDefragmentation } from '../../analysis/space.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { raisedQuotaOf } from '../../analysis/quota-proposal.ts';
import { t } from '../../../base/localize.ts';
import { quotaOf } from '../../../model/members.ts';
import { renderRemedy, byInstallation, composed } from '../../../procedures/remedy.ts';
import { defragmentInSet } from '../../../procedures/member-remedies.ts';

const defragment = byInstallation({
	usual: 'Run `quorum defrag NAME` for this member, which frees {0}.',
	statefulSet: defragmentInSet,
});

/** A database that reaches its quota raises the NOSPACE alarm, and the whole cluster rejects writes. */
export default check({
	id: 'etcd/quota-near-limit',
	title: 'Database size is close to its quota',
	remedy: byInstallation({
		usual:
			'Delete keys that are not needed, then run `quorum compact` and `quorum defrag`. Compaction permanently deletes older values of keys. Or raise --quota-backend-bytes on one member at a time, and only while the cluster tolerates a failure.',
		statefulSet: composed(
			'Delete keys that are not needed, and compact the history. Compaction permanently deletes older values of keys.',
			defragmentInSet,
			'Or raise --quota-backend-bytes on one member at a time, and only while the cluster tolerates a failure.',
		),
	}),
	severity: 'warning',
	needs: [],
	helps: ['statuses', 'metrics'],
	params: {
		warnPercent: {
			default: 80,
			unit: 'percent',
			description: 'Share of the quota that causes a warning',
			source: 'etcd-diagnosis: 80 % of the quota',
		},
		errorPercent: {
			default: 95,
			unit: 'percent',
			description: 'Share of the quota that causes an error',
			source: 'etcd mixin alert etcdDatabaseQuotaLowSpace',
		},
	},
	*run(facts, { warnPercent, errorPercent }, at) {
		// Before 3.6, the status has no quota. A database that is clearly larger than the default has another one.
		for (const reply of answersOf(facts.statuses).filter(each => quotaOf(each, facts.metrics) === undefined)) {
			const percent = Math.floor((reply.answer.dbSizeBytes / (2 * GiB)) * 100);
			if (percent >= warnPercent && percent <= 100) {
				yield {
					message: t(
						'{0} uses {1} % of the default space quota of 2 GiB. Its own quota is not known.',
						labelOf(reply),
						percent,
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['quota-backend-bytes'], reply),
				};
			}
		}
		for (const { reply, quota, dbSizeBytes, dbSizeInUseBytes } of yield* readSizes(facts)) {
			const percent = (dbSizeBytes / quota) * 100;
			if (quota > 0 && percent >= warnPercent) {
				yield {
					message: t(
						'{0} uses {1} % of its space quota ({2} of {3}).',
						labelOf(reply),
						Math.floor(percent),
						formatBytes(dbSizeBytes),
						formatBytes(quota),
					),
					...(fitsAfterDefragmentation(dbSizeInUseBytes, quota)
						? {
								remedy: renderRemedy(defragment, at, formatBytes(dbSizeBytes - dbSizeInUseBytes)),
							}
						: facts.statuses.length > 0 && raisedQuotaOf(facts, quota)),
					severity: percent > errorPercent ? 'error' : 'warning',
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['quota-backend-bytes'], reply),
				};
			}
		}
	},
});

interface Sizes extends Pick<Status, 'dbSizeBytes' | 'dbSizeInUseBytes'> {
	readonly reply: From;
	readonly quota: number;
}

function* readSizes(facts: Pick<Facts, 'statuses' | 'metrics'>): Generator<Outcome, Sizes[]> {
	if (facts.statuses.length > 0) {
		return [...(yield* quotasOf(facts))].map(([reply, quota]) => ({ ...reply.answer, reply, quota }));
	}
	const sizes: Sizes[] = [];
	// Saved output can be a page of metrics alone.
	for (const reply of yield* answered(facts.metrics, 'statuses')) {
		const quota = yield* metricValue(reply, 'etcd_server_quota_backend_bytes');
		const dbSizeBytes = yield* metricValue(reply, 'etcd_mvcc_db_total_size_in_bytes');
		const dbSizeInUseBytes = yield* metricValue(reply, 'etcd_mvcc_db_total_size_in_use_in_bytes');
		if (quota !== undefined && dbSizeBytes !== undefined && dbSizeInUseBytes !== undefined) {
			sizes.push({ reply, quota, dbSizeBytes, dbSizeInUseBytes });
		}
	}
	return sizes;
}
