import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { increaseOf, lastingValue, watchOf } from '../../analysis/counters.ts';
import { formatDuration } from '../../../base/duration.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const name = 'etcd_server_proposals_pending';

/** Pending proposals are uncommitted writes. A busy cluster always has some; an overloaded one constantly has many. */
export default check({
	id: 'etcd/proposals-pending',
	title: 'Many raft proposals are pending',
	remedy:
		'Check disk latency and the network between the members, and reduce the load from the clients that write the most.',
	// Source: the metric etcd_server_proposals_pending.
	severity: 'warning',
	symptomOf: ['outage', 'delay', 'waiting'],
	needs: ['metrics'],
	params: {
		warnCount: {
			default: 100,
			unit: 'count',
			description: 'Pending proposals, in both samples, that cause a warning',
			source: 'Quorum default',
		},
		waitMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'Minimum time to apply the pending proposals, at the rate in the window',
			source: 'Quorum default: one tenth of a typical client timeout',
		},
	},
	*run({ metrics }, { warnCount, waitMs }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const pending = (yield* lastingValue(reply, name, warnCount)) ?? 0;
			const watch = watchOf(reply);
			const applied = watch ? increaseOf(watch, 'etcd_server_proposals_applied_total') : 0;
			const takesMs = (pending / (applied / (watch?.seconds ?? 0))) * 1000;
			if (pending > warnCount && takesMs >= waitMs) {
				yield {
					message:
						applied === 0
							? t(
									'{0}: at least {1} {1|proposal|proposals} {1|is|are} pending, and none was applied.',
									labelOf(reply),
									pending,
								)
							: t(
									'{0}: at least {1} {1|proposal|proposals} {1|is|are} pending. At the current rate, applying them takes {2}.',
									labelOf(reply),
									pending,
									formatDuration(takesMs),
								),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['wal-dir', 'data-dir'], reply),
				};
			}
		}
	},
});
