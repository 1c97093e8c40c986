import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { newestOf, sampleValue, watchOf } from '../../analysis/counters.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const name = 'etcd_debugging_mvcc_watcher_total';

/** Each watcher uses memory and CPU for every event: a client that never closes its watches can cause an outage. */
export default check({
	id: 'etcd/watchers-growing',
	title: 'Number of watchers is very high or growing quickly',
	remedy: 'Find the client that opens watches without closing them, and restart or upgrade it.',
	severity: 'warning',
	needs: ['metrics'],
	params: {
		count: {
			default: 100_000,
			unit: 'count',
			description: 'Watchers of one member that cause a warning',
			source: 'Quorum default: an API server needs one for each kind of object, a large cluster a few thousand',
		},
		perSecond: {
			default: 100,
			unit: 'count',
			description: 'New watchers per second, in the sampling window, that cause a warning',
			source: 'Quorum default: clients that reconnect after a restart do so for some seconds only',
		},
	},
	*run({ metrics }, { count, perSecond }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const watchers = sampleValue(newestOf(reply), name);
			if (watchers === undefined) {
				yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), name) };
				continue;
			}
			const watch = watchOf(reply);
			const grown = watch ? (watchers - (sampleValue(watch.first, name) ?? watchers)) / watch.seconds : 0;
			if (watchers >= count || (grown >= perSecond && watchers > 10 * perSecond)) {
				yield {
					message:
						grown >= 1
							? t(
									'{0} has {1} {1|watcher|watchers} and gets {2} more per second.',
									labelOf(reply),
									watchers,
									Math.round(grown),
								)
							: t('{0} has {1} {1|watcher|watchers}.', labelOf(reply), watchers),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['listen-client-urls'], reply),
				};
			}
		}
	},
});
