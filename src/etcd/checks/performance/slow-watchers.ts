import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { lastingValue } from '../../analysis/counters.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const name = 'etcd_debugging_mvcc_slow_watcher_total';
const events = 'etcd_debugging_mvcc_pending_events_total';

/** Watchers that fall behind show outdated data to their clients, and the member keeps the pending events in memory. */
export default check({
	id: 'etcd/slow-watchers',
	title: 'Watchers are not keeping up with events',
	remedy: 'Find the slow client. It may lack CPU, have a slow network, or watch far more than it needs.',
	// Source: etcd's watchable_store.go. A watch of an old revision is behind for a moment, so two samples are used.
	severity: 'warning',
	needs: ['metrics'],
	params: {
		warnCount: {
			default: 1,
			unit: 'count',
			description: 'Slow watchers, in both samples, that cause a warning',
			source: 'Quorum default: a healthy member has no slow watchers',
		},
		pendingEvents: {
			default: 1000,
			unit: 'count',
			description: 'Pending watch events, in both samples, that cause a warning',
			source: 'Quorum default: more than a short peak on a busy member',
		},
	},
	*run({ metrics }, { warnCount, pendingEvents }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const found = { subject: subjectOf(reply), anchor: etcdFlagAnchor(['data-dir'], reply) };
			const behind = yield* lastingValue(reply, name, warnCount);
			const pending = yield* lastingValue(reply, events, pendingEvents);
			if (behind !== undefined && behind >= warnCount) {
				yield { ...found, message: t('{0} has {1} slow watchers.', labelOf(reply), behind) };
			} else if (pending !== undefined && pending >= pendingEvents) {
				yield { ...found, message: t('{0} has {1} pending watch events.', labelOf(reply), pending) };
			}
		}
	},
});
