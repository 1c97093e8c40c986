import { check } from '../../../engine/check.ts';
import { recentEvents, type KubeEvent } from '../../events/events.ts';
import { findLastReturn } from '../../analysis/components/last-return.ts';
import { subjectOfObject } from '../../analysis/problem.ts';
import { objectLabel } from '../../../model/kubernetes.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { t } from '../../../base/localize.ts';
import { onControlPlane } from '../../../procedures/node-remedies.ts';

/** A component loses its lease if it restarts or cannot renew it, usually because etcd or the API server is slow. */
export default check({
	id: 'kubernetes/leader-flaps',
	title: 'Frequent leader elections in the control plane',
	remedy: onControlPlane('Check etcd disk latency and the log of the component that lost its lease.'),
	severity: 'warning',
	needs: ['kubeEvents', 'now'],
	uses: ['pods'],
	acceptsPartial: true,
	params: {
		elections: {
			default: 3,
			unit: 'count',
			description: 'Leader elections of one component in the last hour',
			source: 'Quorum default: a control plane rollout causes one or two elections',
		},
	},
	*run({ kubeEvents, now, pods }, { elections }) {
		const recent = recentEvents(kubeEvents.objects, now, 3_600_000);
		// OpenShift's operator reports its own count.
		const summary = recent.findLast(({ reason }) => reason === 'EtcdLeaderChangeMetrics');
		if (summary) {
			yield { message: t('etcd leader changed: {0}', wholeMessage(summary.message)), subject: { kind: 'cluster' } };
		}
		const outageEnd = findLastReturn(pods?.objects ?? []) + takeOverMs;
		const held = recent.filter(({ reason, last }) => reason === 'LeaderElection' && last > outageEnd);
		for (const [lease, events] of Map.groupBy(held, ({ object }) => objectLabel(object))) {
			const count = events.reduce((sum, event) => sum + (event.first > outageEnd ? event.count : 1), 0);
			const [event] = events;
			if (event && count >= elections && !hasEnded(events, count, now)) {
				yield {
					message: t('{0} changed its holder {1} {1|time|times} in the last hour.', lease, count),
					subject: subjectOfObject(event.object),
				};
			}
		}
	},
});

/** Elections until this long after the return of etcd or an API server are part of that outage. Quorum default. */
const takeOverMs = 60_000;

/** Quorum default: a leader that lasts this long, and three times as long as those before it, is stable again. */
const stableMs = 10 * 60_000;

function hasEnded(events: readonly KubeEvent[], count: number, now: number): boolean {
	const [first, last] = [Math.min(...events.map(each => each.first)), Math.max(...events.map(each => each.last))];
	return now - last > Math.max(stableMs, (3 * (last - first)) / Math.max(1, count - 1));
}
