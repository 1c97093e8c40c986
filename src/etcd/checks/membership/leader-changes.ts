import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import {
	increaseOf,
	newestOf,
	sinceStartWords,
	metricValue,
	uptimeMs,
	watchOf,
	windowWords,
} from '../../analysis/counters.ts';
import { historyFacts } from '../../analysis/history/member-history.ts';
import { countExplainedElections, countNewTransfers } from '../../analysis/history/planned-elections.ts';
import { answered, answersOf, labelOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** One change in the window can be planned. */
const fewestInWindow = 2;

/** Writes wait during an election. Frequent leader changes are a sign of an overloaded cluster. */
export default check({
	id: 'etcd/leader-changes',
	title: 'Leader changes often',
	remedy:
		'Check for slow disks, CPU starvation, and a slow or lossy network. Raise --election-timeout only after that.',
	needsRestart: true,
	// Source: alert etcdHighNumberOfLeaderChanges of etcd's mixin.
	severity: 'warning',
	symptomOf: ['outage', 'election', 'delay'],
	needs: ['metrics', 'now'],
	uses: historyFacts,
	params: {
		warnCount: {
			default: 4,
			unit: 'count',
			description: 'Leader changes within `spanMinutes` that cause a warning',
			source: 'etcd mixin alert etcdHighNumberOfLeaderChanges',
		},
		spanMinutes: {
			default: 15,
			unit: 'minutes',
			description:
				'Period in which leader changes are counted. If the process has run longer, the average since its start is used.',
			source: 'etcd mixin alert etcdHighNumberOfLeaderChanges',
		},
	},
	*run(facts, { warnCount, spanMinutes }) {
		const { metrics, now } = facts;
		const seen: { label: string; changes: number; perSpan: number; span: string }[] = [];
		for (const reply of yield* answered(metrics, 'metrics')) {
			const samples = newestOf(reply);
			const counted = yield* metricValue(reply, 'etcd_server_leader_changes_seen_total');
			const uptime = uptimeMs(samples, now);
			if (counted === undefined || uptime === undefined) {
				yield { unknown: t('The number of leader changes seen by {0} is not known.', labelOf(reply)) };
				continue;
			}
			// The first leader that a process sees is not a change.
			const changes = Math.max(0, counted - 1);
			const spans = Math.max(1, uptime / (spanMinutes * 60_000));
			if ((changes - countExplainedElections(reply, facts)) / spans >= warnCount) {
				seen.push({ label: labelOf(reply), changes, perSpan: changes / spans, span: sinceStartWords(samples, now) });
			}
		}
		// All members see the same changes, so the highest count applies to the cluster.
		const [most] = seen.sort((a, b) => b.perSpan - a.perSpan);
		if (most) {
			yield {
				message:
					most.perSpan === most.changes
						? t('{0} saw {1} leader changes {2}.', most.label, most.changes, most.span)
						: t(
								'{0} saw {1} leader changes {2}, on average {3} in {4} {4|minute|minutes}.',
								most.label,
								most.changes,
								most.span,
								Number(most.perSpan.toFixed(1)),
								spanMinutes,
							),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval']),
			};
			return;
		}
		// The average of a process that has run for weeks hides elections that began today.
		for (const watch of answersOf(metrics).flatMap(reply => watchOf(reply) ?? [])) {
			const changes = increaseOf(watch, 'etcd_server_leader_changes_seen_total');
			if (
				changes - countNewTransfers(facts) >=
				Math.max(fewestInWindow, (warnCount * watch.seconds) / (spanMinutes * 60))
			) {
				yield {
					message: t(
						'{0} saw {1} leader changes {2}.',
						labelOf(watch.reply),
						changes,
						windowWords(watch.seconds * 1000),
					),
					subject: { kind: 'cluster' },
					anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval']),
				};
				return;
			}
		}
	},
});
