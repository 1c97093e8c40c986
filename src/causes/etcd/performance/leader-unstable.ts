import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { increaseOf, newestOf, sampleValue, watchOf } from '../../../etcd/analysis/counters.ts';
import { historyFacts, readHistories, type HistoryFacts } from '../../../etcd/analysis/history/member-history.ts';
import { electionSymptoms, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { isDown } from '../../../etcd/analysis/quorum.ts';
import { manualCause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf } from '../../../model/reply.ts';

/** All members run, but the leader is too slow for its heartbeats. Requests fail during each election. */
export default manualCause({
	id: 'etcd/leader-unstable',
	title: 'Leader keeps changing',
	needs: ['statuses'],
	uses: [...historyFacts, 'statusesLater'],
	explains: outageSymptoms,
	isFallback: true,
	*find(facts, findings) {
		const { statuses, metrics = [] } = facts;
		// A single sample shows no repetition.
		const isOnce = ({ check }: Finding): boolean =>
			check === 'etcd/leader-disagreement' && !facts.statusesLater?.length;
		const seen = findings.filter(finding => electionSymptoms.includes(finding.check) && !isOnce(finding));
		const isOver =
			seen.every(({ check }) => check === 'etcd/leader-changes') && (hasKeptLeader(metrics) || followRestarts(facts));
		if (seen.length > 0 && !isOver && !statuses.some(isDown)) {
			yield {
				because: t('the members keep electing a new leader'),
				evidence: seen.map(({ message }) => message),
				action: [
					manual(
						t(
							'Check the hosts of the leaders for CPU starvation, slow disks (`iostat -x 1`) and packet loss between the members. Do not restart members.',
						),
						{
							intent: {
								to: 'use-shell',
								lead: t(
									'Check the hosts of the leaders for CPU starvation, slow disks and packet loss between the members. Do not restart members.',
								),
							},
						},
					),
				],
				impact: 'writes',
				anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval']),
			};
		}
	},
});

/** Whether the members that have just restarted account for the changes in the window: each can have been the leader. */
function followRestarts(facts: HistoryFacts): boolean {
	const restarted = readHistories(facts).filter(({ state }) => ['back', 'restarted', 'crash-loop'].includes(state));
	const restarts = restarted.reduce((sum, { ends }) => sum + ends, 0);
	const watches = answersOf(facts.metrics ?? []).flatMap(reply => watchOf(reply) ?? []);
	return restarts > 0 && watches.every(watch => increaseOf(watch, 'etcd_server_leader_changes_seen_total') <= restarts);
}

/** Whether a member still has its first leader. The changes were then before its start, as after a repair or a rolling restart. */
function hasKeptLeader(metrics: Facts['metrics']): boolean {
	return answersOf(metrics)
		.map(newestOf)
		.some(
			samples =>
				sampleValue(samples, 'etcd_server_leader_changes_seen_total') === 1 &&
				sampleValue(samples, 'etcd_server_has_leader') === 1,
		);
}
