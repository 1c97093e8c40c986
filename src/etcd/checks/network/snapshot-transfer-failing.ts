import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { increaseOf, watched, windowWords } from '../../analysis/counters.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** A member that is too far behind needs the whole database. While the transfer fails, it cannot catch up. */
export default check({
	id: 'etcd/snapshot-transfer-failing',
	title: 'Snapshot transfer between members is failing',
	remedy: 'Check the network between the two members, the free disk space of the receiver, and the database size.',
	// Source: the metrics etcd_network_snapshot_send_failures and _receive_failures, absent until the first failure.
	severity: 'warning',
	symptomOf: ['outage'],
	needs: ['metrics'],
	*run({ metrics }) {
		for (const watch of yield* watched(metrics)) {
			const sent = increaseOf(watch, 'etcd_network_snapshot_send_failures');
			const received = increaseOf(watch, 'etcd_network_snapshot_receive_failures');
			if (sent + received > 0) {
				yield {
					message: t(
						'{0}: {1} {1|snapshot|snapshots} could not be sent and {2} could not be received {3}.',
						labelOf(watch.reply),
						sent,
						received,
						windowWords(watch.seconds * 1000),
					),
					subject: subjectOf(watch.reply),
					anchor: etcdFlagAnchor(['snapshot-catchup-entries'], watch.reply),
				};
			}
		}
	},
});
