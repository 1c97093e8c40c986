import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared, currentMembers, ofCluster, withoutStrangers } from '../../analysis/cluster.ts';
import type { Member, Status } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { answersOf, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { unconfirmed } from '../../analysis/unconfirmed.ts';
import { composed } from '../../../procedures/remedy.ts';
import { replaceWrongSide } from '../../../procedures/member-remedies.ts';

/**
 * The revision is determined by the applied entries. Members with the same applied index and different revisions have
 * different data. Under load, index and revision are not read at the same instant, so only members that did not change
 * between two samples are compared.
 */
export default check({
	id: 'etcd/revision-diverges',
	title: 'Members have different revisions at the same raft index',
	remedy: composed(
		'Compare the members at one revision with `quorum diagnose --deep`.',
		'The rest applies only if they differ.',
		replaceWrongSide,
	),
	// Source: etcd issues 13766 and 12535.
	severity: 'error',
	guards: 'data',
	needs: ['statuses'],
	helps: ['statusesLater', 'memberLists'],
	uses: ['linearizableReads'],
	*run({ statuses, statusesLater, memberLists, linearizableReads = [] }) {
		const first = yield* compared(statuses, 'statuses', { statuses, memberLists });
		const later = answersOf(ofCluster(statusesLater, statuses));
		const ahead = first.find(reply => isAhead(reply.answer, later));
		if (ahead) {
			yield {
				message: t(
					'{0} was at revision {1}. Half a second later, its leader had applied more raft entries but was still at a lower revision.',
					labelOf(ahead),
					ahead.answer.revision,
				),
				subject: subjectOf(ahead),
				anchor: etcdFlagAnchor(['data-dir'], ahead),
			};
			return;
		}
		const inside = answersOf(withoutStrangers(later, { statuses, memberLists }));
		const leader = inside.find(({ answer }) => answer.leaderId === answer.memberId);
		// After a linearizable read, a leader has applied every write that its cluster had committed.
		const isCurrent = answersOf(linearizableReads).some(({ endpoint }) => endpoint === leader?.endpoint);
		const apart = first.find(
			({ answer }) => answer.leaderId === '0' && answer.revision > (leader?.answer.revision ?? Infinity),
		);
		if (leader && isCurrent && apart) {
			yield {
				message: t(
					'{0} has no leader and is at revision {1}, but the cluster is only at revision {2}. It has writes that the other members lack.',
					labelOf(apart),
					apart.answer.revision,
					leader.answer.revision,
				),
				subject: subjectOf(apart),
				anchor: etcdFlagAnchor(['data-dir'], apart),
			};
			return;
		}
		const pairs = pairsOf(first).filter(([a, b]) => a.answer.raftAppliedIndex === b.answer.raftAppliedIndex);
		if (first.length > 1 && pairs.length === 0) {
			yield {
				notApplicable: t(
					'The members applied entries during the diagnosis, so their revisions cannot be compared. See etcd/data-differs.',
				),
			};
		}
		const [parted] = pairs.filter(([a, b]) => a.answer.revision !== b.answer.revision);
		if (!parted) {
			return;
		}
		const again = parted.map(reply => later.find(each => each.endpoint === reply.endpoint));
		if (again.includes(undefined)) {
			yield {
				unknown: unconfirmed(t('The revisions differed, but there is no second sample to confirm it.'), statusesLater),
				missing: ['statusesLater'],
			};
		} else if (parted.every((reply, index) => isUnchanged(reply.answer, again[index]?.answer))) {
			const [a, b] = parted;
			const outvoted = findOutvoted(first, currentMembers({ statuses, memberLists }));
			yield {
				message: t(
					'At raft index {0}, {1} has revision {2} but {3} has revision {4}.',
					a.answer.raftAppliedIndex,
					a.memberName ?? a.endpoint,
					a.answer.revision,
					b.memberName ?? b.endpoint,
					b.answer.revision,
				),
				subject: outvoted ? subjectOf(outvoted) : { kind: 'cluster' },
				anchor: etcdFlagAnchor(['data-dir'], outvoted),
			};
		}
	},
});

/**
 * Whether a member was ahead of what its leader applied later, which includes every entry that the member can have
 * applied. Source: PeriodicCheck in etcd's corrupt.go, which treats a follower ahead of its leader as corrupt.
 */
function isAhead(before: Status, later: readonly Answered<Status>[]): boolean {
	const leader = later.find(({ answer }) => answer.leaderId === answer.memberId)?.answer;
	return (
		leader !== undefined &&
		leader.memberId !== before.memberId &&
		leader.raftTerm === before.raftTerm &&
		leader.raftAppliedIndex > before.raftIndex &&
		leader.revision < before.revision
	);
}

/** The only member whose revision differs from that of a majority at the same raft index. */
function findOutvoted(replies: readonly Answered<Status>[], members: readonly Member[]): Answered<Status> | undefined {
	const quorum = quorumOf(members.filter(({ isLearner }) => !isLearner).length);
	const voters = replies.filter(({ answer }) => !answer.isLearner);
	const groups = Map.groupBy(voters, ({ answer }) => `${answer.raftAppliedIndex} ${answer.revision}`);
	const [usual] = [...groups.values()].find(group => members.length > 0 && group.length >= quorum) ?? [];
	const [odd, another] = replies.filter(
		({ answer }) =>
			answer.raftAppliedIndex === usual?.answer.raftAppliedIndex && answer.revision !== usual.answer.revision,
	);
	return another ? undefined : odd;
}

function pairsOf<T>(items: readonly T[]): (readonly [T, T])[] {
	return items.flatMap((a, index) => items.slice(index + 1).map(b => [a, b] as const));
}

function isUnchanged(before: Status, after: Answered<Status>['answer'] | undefined): boolean {
	return before.raftAppliedIndex === after?.raftAppliedIndex && before.revision === after.revision;
}
