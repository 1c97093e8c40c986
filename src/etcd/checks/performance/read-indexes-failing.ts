import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { increaseOf, lacksLeader, toldTwice, watched, windowWords, type Watch } from '../../analysis/counters.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** For a linearizable read, a member asks its leader for the commit index. Without a response, clients wait or fail. */
export default check({
	id: 'etcd/read-indexes-failing',
	title: 'Linearizable reads are slow or failing',
	remedy: 'Check disk latency and CPU usage of the leader, and the network between this member and the leader.',
	// Source: the metric etcd_server_read_indexes_failed_total.
	severity: 'warning',
	symptomOf: ['outage', 'delay', 'waiting', 'noQuorum'],
	needs: ['metrics'],
	params: {
		warnCount: {
			default: 2,
			unit: 'count',
			description: 'Slow or failed read index requests in the window that cause a warning',
			source: 'Quorum default: etcd counts each one, but a single one can be a short delay',
		},
	},
	*run({ metrics }, { warnCount }) {
		for (const watch of yield* watched(metrics)) {
			const slow = yield* toldTwice(watch, 'etcd_server_slow_read_indexes_total');
			const failed = yield* toldTwice(watch, 'etcd_server_read_indexes_failed_total');
			if (!slow || !failed) {
				continue;
			}
			const [slowNew, failedNew] = [slow[1] - slow[0], failed[1] - failed[0]];
			if (slowNew + failedNew > 0 && isElecting(watch)) {
				yield { notApplicable: t('{0} had no leader for some time.', labelOf(watch.reply)) };
			} else if (slowNew + failedNew >= warnCount) {
				yield {
					message: t(
						'{0}: {1} read index requests to the leader were slow and {2} failed {3}.',
						labelOf(watch.reply),
						slowNew,
						failedNew,
						windowWords(watch.seconds * 1000),
					),
					subject: subjectOf(watch.reply),
					anchor: etcdFlagAnchor(['heartbeat-interval', 'initial-advertise-peer-urls'], watch.reply),
				};
			}
		}
	},
});

/** Read indexes always fail without a leader, which other checks report. Our own reads wait then, too. */
function isElecting(watch: Watch): boolean {
	return lacksLeader(watch) || increaseOf(watch, 'etcd_server_leader_changes_seen_total') > 0;
}
