import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { metricValue } from '../../analysis/counters.ts';
import { answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** etcd keeps the index of all keys in memory. Memory usage and startup time grow with their number. */
export default check({
	id: 'etcd/many-keys',
	title: 'Cluster has a very large number of keys',
	remedy:
		'Find data that is never deleted (events, finished jobs, leftovers of a controller), and give the members enough memory.',
	severity: 'warning',
	needs: ['metrics'],
	helps: ['statuses'],
	params: {
		warnCount: {
			default: 1_000_000,
			unit: 'count',
			description: 'Number of keys that causes a warning',
			source: 'Quorum default',
		},
		errorCount: {
			default: 3_000_000,
			unit: 'count',
			description: 'Number of keys that causes an error',
			source: 'Quorum default',
		},
	},
	*run({ metrics, statuses }, { warnCount, errorCount }) {
		const counts: number[] = [];
		for (const reply of yield* answered(ofCluster(metrics, statuses), 'metrics')) {
			counts.push((yield* metricValue(reply, 'etcd_debugging_mvcc_keys_total')) ?? 0);
		}
		const most = Math.max(0, ...counts);
		if (most > warnCount) {
			yield {
				message: t('The cluster has {0} {0|key|keys}.', most),
				severity: most > errorCount ? 'error' : 'warning',
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['quota-backend-bytes']),
			};
		}
	},
});
