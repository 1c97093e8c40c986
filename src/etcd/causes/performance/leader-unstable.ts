import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { newestOf, sampleValue } from '../../analysis/counters.ts';
import { electionSymptoms, outageSymptoms } from '../../analysis/symptoms.ts';
import { isDown } from '../../analysis/quorum.ts';
import { manualCause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';

/** All members run, but the leader is too slow for its heartbeats. Requests fail during each election. */
export default manualCause({
	id: 'etcd/leader-unstable',
	title: 'Leader changes repeatedly',
	needs: ['statuses'],
	uses: ['metrics'],
	explains: outageSymptoms,
	isFallback: true,
	*find({ statuses, metrics = [] }, findings) {
		const seen = findings.filter(({ check }) => electionSymptoms.includes(check));
		const isOver = seen.every(({ check }) => check === 'etcd/leader-changes') && hasKeptLeader(metrics);
		if (seen.length > 0 && !isOver && !statuses.some(isDown)) {
			yield {
				because: t('the members elect a new leader repeatedly'),
				evidence: seen.map(({ message }) => message),
				action: [
					manual(
						t(
							'Check the hosts of the leaders for CPU starvation, slow disks (`iostat -x 1`) and packet loss between the members. Do not restart members.',
						),
					),
				],
				impact: 'writes',
				anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval']),
			};
		}
	},
});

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
