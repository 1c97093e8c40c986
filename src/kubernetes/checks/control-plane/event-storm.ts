import { check } from '../../../engine/check.ts';
import { hasRecovered, stormsOf } from '../../analysis/recovery.ts';
import { t } from '../../../base/localize.ts';

/** A client that creates so many events is probably in a loop, and etcd stores each one. */
export default check({
	id: 'kubernetes/event-storm',
	title: 'High rate of events with the same reason',
	remedy: 'Check the component that reports these events. It is probably stuck in a retry loop.',
	severity: 'warning',
	symptomOf: ['dependent'],
	needs: ['kubeEvents', 'pods', 'deployments', 'now'],
	acceptsPartial: true,
	params: {
		perMinute: {
			default: 60,
			unit: 'count',
			description: 'Minimum events per minute, averaged between the first and the last event',
			source: 'Quorum default: a client can send a burst of 25 events per object, then one every 5 minutes',
		},
		least: {
			default: 200,
			unit: 'count',
			description: 'Minimum number of events in total',
			source: 'Quorum default: a rollout creates dozens of events',
		},
	},
	*run({ kubeEvents, pods, deployments, now }, { perMinute, least }) {
		const facts = { kubeEvents, pods, deployments, now };
		for (const [key, all] of stormsOf(facts)) {
			const events = all.filter(({ last }) => facts.now - last <= 3_600_000);
			// In a loop that replaces its objects, each of them is gone soon.
			if (!events.some(each => facts.now - each.last < 60_000 || !hasRecovered(each, facts))) {
				continue;
			}
			const count = events.reduce((sum, event) => sum + event.count, 0);
			const minutes = Math.max(
				1,
				(Math.max(...events.map(({ last }) => last)) - Math.min(...events.map(({ first }) => first))) / 60_000,
			);
			const [event] = events;
			if (event && count >= least && count / minutes >= perMinute) {
				yield {
					message: t(
						'{0}: {1} {1|event|events} from {3}, {2} per minute.',
						key,
						count,
						Math.round(count / minutes),
						event.source,
					),
					subject: { kind: 'cluster' },
					data: { storm: key },
				};
			}
		}
	},
});
