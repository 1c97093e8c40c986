import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { lastingValue } from '../../analysis/counters.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const name = 'etcd_mvcc_db_open_read_transactions';

/** An open read transaction, such as a backup to a slow client, keeps its pages from being reused, so the file grows. */
export default check({
	id: 'etcd/open-read-transactions',
	title: 'Many read transactions stay open',
	remedy: 'Find a backup that does not finish, or a client that lists a very large number of keys without a limit.',
	// Source: the metric etcd_mvcc_db_open_read_transactions.
	severity: 'warning',
	needs: ['metrics'],
	params: {
		warnCount: {
			default: 10,
			unit: 'count',
			description: 'Open read transactions, in both samples, that cause a warning',
			source:
				'Quorum default: readers share one transaction per commit (every 100 ms), so 10 mean reads that take one second',
		},
	},
	*run({ metrics }, { warnCount }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const open = yield* lastingValue(reply, name, warnCount);
			if (open !== undefined && open >= warnCount) {
				yield {
					message: t('{0}: {1} read transactions stay open.', labelOf(reply), open),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
	},
});
