import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import type { Status } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { answered, answersOf, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { unconfirmed } from '../../analysis/unconfirmed.ts';

/** A member far behind returns old data and can need a full copy of the database. */
export default check({
	id: 'etcd/member-lagging',
	title: 'Member lags behind the leader',
	remedy: 'Check disk latency, CPU usage and the network of that member.',
	severity: 'warning',
	symptomOf: ['outage', 'delay'],
	needs: ['statuses'],
	helps: ['statusesLater'],
	params: {
		warnEntries: {
			default: 1000,
			unit: 'entries',
			description: 'Raft entries behind, in both samples, that cause a warning',
			source: 'Quorum default: one fifth of the entries that etcd keeps for a slow follower',
		},
		errorEntries: {
			default: 5000,
			unit: 'entries',
			description: 'Raft entries behind that cause an error',
			source: 'DefaultSnapshotCatchUpEntries in etcd’s server.go: a member further behind needs a snapshot',
		},
	},
	*run({ statuses, statusesLater }, { warnEntries, errorEntries }) {
		const first = yield* answered(ofCluster(statuses, statuses), 'statuses');
		const later = answersOf(ofCluster(statusesLater, statuses));
		for (const reply of first.filter(each => lagOf(each, first) > warnEntries)) {
			const again = later.find(each => each.endpoint === reply.endpoint);
			if (statusesLater.length === 0 && lagOf(reply, first) > errorEntries) {
				// Saved data has one sample, and members are queried at slightly different times.
				yield {
					message: t('{0} is {1} raft entries behind.', labelOf(reply), lagOf(reply, first)),
					severity: 'warning',
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir', 'name'], reply),
				};
			} else if (!again) {
				yield {
					unknown: unconfirmed(
						t('{0} seemed to lag behind, but there is no second sample to confirm it.', labelOf(reply)),
						statusesLater,
					),
					missing: ['statusesLater'],
				};
			} else {
				yield* confirmed(reply, lagOf(reply, first), lagOf(again, later), { warnEntries, errorEntries });
			}
		}
	},
});

function* confirmed(
	reply: Answered<Status>,
	before: number,
	now: number,
	{ warnEntries, errorEntries }: { readonly warnEntries: number; readonly errorEntries: number },
): Generator<Outcome> {
	if (now > warnEntries && now >= before) {
		yield {
			message: sentenceOf(reply, before, now),
			severity: before > errorEntries ? 'error' : 'warning',
			subject: subjectOf(reply),
			anchor: etcdFlagAnchor(['data-dir', 'name'], reply),
		};
	}
}

/** No member has a higher committed index than the leader, so the highest reported one gives the minimum lag. */
function lagOf({ answer }: Answered<Status>, all: readonly Answered<Status>[]): number {
	return Math.max(...all.map(each => each.answer.raftIndex)) - answer.raftAppliedIndex;
}

function sentenceOf(reply: Answered<Status>, before: number, now: number): string {
	return reply.answer.isLearner
		? t(
				'Learner {0} is not catching up: it is {1} raft entries behind, and {2} half a second later.',
				labelOf(reply),
				before,
				now,
			)
		: t('{0} is {1} raft entries behind, and {2} half a second later.', labelOf(reply), before, now);
}
