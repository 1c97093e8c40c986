import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { requestsByResource } from '../analysis/load-by-resource.ts';
import { namesOf } from '../analysis/names.ts';
import { cause } from '../../engine/cause.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';
import { manual, type Step, type StepMember } from '../../model/action.ts';
import { etcdctl, quorum, respondingVoters } from './steps.ts';

/** Every write waits for the WAL of a majority, so a slow disk of a follower is harmless until another member fails. */
export default cause({
	id: 'etcd/slow-disk',
	title: 'Disk is slow',
	needs: ['metrics', 'statuses'],
	uses: ['apiServerMetrics'],
	explains: [
		'etcd/one-slow-disk',
		'etcd/slow-wal-fsync',
		'etcd/slow-backend-commit',
		'etcd/slow-apply',
		'etcd/slow-read',
		'etcd/slow-requests',
		'etcd/slow-snapshot',
		'etcd/slow-compaction',
		'etcd/applied-behind-committed',
		'etcd/heartbeats-late',
		'etcd/leader-changes',
		'etcd/member-lagging',
		'etcd/proposals-pending',
	],
	*find({ statuses, apiServerMetrics }, findings) {
		const of = (check: string) => findings.filter(each => each.check === check);
		const [single] = of('etcd/one-slow-disk');
		const slow = single ? [single] : of('etcd/slow-wal-fsync');
		const [first] = slow;
		if (!first) {
			return;
		}
		const leader = answersOf(statuses).find(({ answer }) => answer.leaderId === answer.memberId)?.answer.memberId;
		const isLeader = slow.some(({ subject }) => subject.kind === 'member' && subject.id === leader);
		const names = namesOf(slow.map(nameIn));
		const check = manual(
			t('Check which other processes use the disk (`iostat -x 1`), and move etcd to an SSD of its own.'),
		);
		yield {
			because: single
				? isLeader
					? t('the disk of the leader {0} is much slower than the others', names)
					: t('the disk of {0} is much slower than the others', names)
				: slow.length === 1
					? t('the disk of {0} is slow', names)
					: t('the disks of {0} are slow', names),
			evidence: [first.message, ...requestsByResource(apiServerMetrics)],
			action: single && isLeader ? [...moveLeader(respondingVoters({ statuses })), check] : [check],
			impact: 'load',
			anchor: etcdFlagAnchor(['data-dir', 'wal-dir'], {}),
		};
	},
});

function nameIn({ subject }: Finding): string {
	return subject.kind === 'member' ? subject.name || subject.endpoint : '';
}

/** The leader is the last of `voters`. */
function moveLeader(voters: readonly StepMember[]): Step[] {
	const [target] = voters;
	if (!target || voters.length === 1) {
		return [];
	}
	const text = t('Make {0} the leader.', target.name);
	const byHand: Step = { kind: 'run', text, calls: [etcdctl(voters.at(-1), 'move-leader', target.id)] };
	return [
		{ kind: 'plan', text, needsAllVoters: true, calls: [quorum(voters, 'move-leader', target.id)], byHand: [byHand] },
	];
}
