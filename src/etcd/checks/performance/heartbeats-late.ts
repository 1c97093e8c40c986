import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { toldTwice, watched, windowWords } from '../../analysis/counters.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation } from '../../../procedures/remedy.ts';

/** Followers that receive no heartbeat within the election timeout start an election. Late heartbeats are an early sign. */
export default check({
	id: 'etcd/heartbeats-late',
	title: 'Leader heartbeats are late',
	remedy: byInstallation({
		usual: 'Check disk latency and CPU usage on the leader’s host. To gain time, run `quorum move-leader`.',
		statefulSet: 'Check disk latency and CPU usage on the node of the leader, and the CPU limit of its pod.',
	}),
	// Source: etcd's raft.go. Only the leader sends heartbeats, so these counters do not change on other members.
	severity: 'warning',
	symptomOf: ['outage', 'delay'],
	needs: ['metrics'],
	params: {
		warnCount: {
			default: 5,
			unit: 'count',
			description: 'Late heartbeats in the window that cause a warning',
			source: 'Quorum default: a single stall delays one heartbeat per follower',
		},
	},
	*run({ metrics }, { warnCount }) {
		for (const watch of yield* watched(metrics)) {
			const [before, after] = (yield* toldTwice(watch, 'etcd_server_heartbeat_send_failures_total')) ?? [0, 0];
			if (after - before >= warnCount) {
				yield {
					message: t(
						'{0} sent {1} late heartbeats {2}.',
						labelOf(watch.reply),
						after - before,
						windowWords(watch.seconds * 1000),
					),
					subject: subjectOf(watch.reply),
					anchor: etcdFlagAnchor(['heartbeat-interval', 'wal-dir', 'data-dir'], watch.reply),
				};
			}
		}
	},
});
