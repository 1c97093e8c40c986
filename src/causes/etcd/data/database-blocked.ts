import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { sampleValue, watchOf } from '../../../etcd/analysis/counters.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { estimateVoters } from '../../../etcd/analysis/whole-cluster.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { manualCause } from '../../../engine/cause.ts';
import type { MetricsWindow } from '../../../model/facts.ts';
import { answersOf, failedReplies, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';

/**
 * A member answers only requests that do not need its database. The reason is a stalled disk, or a defragmentation that an
 * older version does not report.
 */
export default manualCause({
	id: 'etcd/database-blocked',
	title: 'Member databases are blocked',
	needs: ['versions', 'statuses'],
	uses: ['metrics', 'memberLists', 'peerConnections'],
	explains: outageSymptoms,
	*find(facts, findings) {
		const { versions, statuses, metrics = [] } = facts;
		// Since etcd 3.6, /version also reads the database.
		const pages = [...answersOf(versions), ...answersOf(metrics).filter(hasUnappliedEntries)];
		const alive = new Set(pages.map(({ endpoint }) => endpoint));
		const blocked = failedReplies(statuses).filter(
			({ endpoint, silence }) => silence.stage === 'deadline' && alive.has(endpoint),
		);
		const [first] = blocked;
		if (first) {
			const names = namesOf(blocked.map(nameOf));
			yield {
				because:
					blocked.length === 1
						? t('{0} is running, but its database is blocked by a defragmentation or a stalled disk', names)
						: t('{0} are running, but their databases are blocked by a defragmentation or a stalled disk', names),
				evidence: [t('The HTTP pages of {0} respond, while requests to the database time out.', names)],
				action: [
					manual(
						t(
							'Check whether a defragmentation is running. If it is, wait until it ends, and change nothing. If not, check the disks.',
						),
						{ members: blocked.map(stepMember), effect: 'restores' },
					),
				],
				reliesOn: { silent: blocked, oneLife: blocked },
				impact: blocked.length > estimateVoters(facts) / 2 ? 'outage' : 'redundancy',
				anchor: etcdFlagAnchor(['data-dir'], first),
				explains: findingsAbout(findings, blocked),
			};
		}
	},
});

function hasUnappliedEntries(reply: Answered<MetricsWindow>): boolean {
	const watch = watchOf(reply);
	const applied = watch && sampleValue(watch.first, 'etcd_server_proposals_applied_total');
	return (
		watch !== undefined &&
		applied === sampleValue(watch.second, 'etcd_server_proposals_applied_total') &&
		(sampleValue(watch.second, 'etcd_server_proposals_committed_total') ?? 0) > (applied ?? Infinity)
	);
}
