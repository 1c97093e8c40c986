import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import type { Status } from '../../../model/facts.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { unconfirmed } from '../../analysis/unconfirmed.ts';

/** Committed entries that are not applied yet delay every request. At a backlog of 5000, etcd rejects new ones. */
export default check({
	id: 'etcd/applied-behind-committed',
	title: 'Member has a backlog of committed entries',
	remedy: 'Check disk latency and CPU usage of that member, and look for very large requests.',
	severity: 'warning',
	symptomOf: ['delay'],
	needs: ['statuses'],
	helps: ['statusesLater'],
	params: {
		warnEntries: {
			default: 100,
			unit: 'entries',
			description: 'Committed entries not yet applied, in both samples, that cause a warning',
			source: 'Quorum default: one fiftieth of the gap at which etcd rejects requests',
		},
		errorEntries: {
			default: 5000,
			unit: 'entries',
			description: 'Committed entries not yet applied that cause an error',
			source: 'maxGapBetweenApplyAndCommitIndex in etcd’s v3_server.go: "too many requests"',
		},
	},
	*run({ statuses, statusesLater }, { warnEntries, errorEntries }) {
		const later = answersOf(ofCluster(statusesLater, statuses));
		for (const reply of yield* answered(ofCluster(statuses, statuses), 'statuses')) {
			const again = later.find(each => each.endpoint === reply.endpoint);
			if (backlogOf(reply.answer) <= warnEntries) {
				continue;
			}
			if (statusesLater.length === 0 && backlogOf(reply.answer) > errorEntries) {
				// Saved data has one sample, but a backlog of this size is not temporary.
				yield {
					message: t('{0} has not yet applied {1} committed entries.', labelOf(reply), backlogOf(reply.answer)),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir', 'name'], reply),
				};
			} else if (!again) {
				yield {
					unknown: unconfirmed(
						t('{0} had a backlog of committed entries, but there is no second sample to confirm it.', labelOf(reply)),
						statusesLater,
					),
					missing: ['statusesLater'],
				};
			} else if (backlogOf(again.answer) > warnEntries) {
				const least = Math.min(backlogOf(reply.answer), backlogOf(again.answer));
				yield {
					message: t('{0} has not yet applied {1} or more committed entries.', labelOf(reply), least),
					severity: least > errorEntries ? 'error' : 'warning',
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir', 'name'], reply),
				};
			}
		}
	},
});

function backlogOf(status: Status): number {
	return status.raftIndex - status.raftAppliedIndex;
}
