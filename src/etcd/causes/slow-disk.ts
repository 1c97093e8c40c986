import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { requestsByResource } from '../analysis/load-by-resource.ts';
import { namesOf } from '../analysis/names.ts';
import { cause } from '../../engine/cause.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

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
		const check = t('Check which other processes use the disk (`iostat -x 1`), and move etcd to an SSD of its own.');
		yield {
			because: single
				? isLeader
					? t('the disk of the leader {0} is much slower than the others', names)
					: t('the disk of {0} is much slower than the others', names)
				: slow.length === 1
					? t('the disk of {0} is slow', names)
					: t('the disks of {0} are slow', names),
			evidence: [first.message, ...requestsByResource(apiServerMetrics)],
			action: single && isLeader ? t('Run `etcdctl move-leader` to a member with a fast disk. {0}', check) : check,
			impact: 'load',
			anchor: etcdFlagAnchor(['data-dir', 'wal-dir'], {}),
		};
	},
});

function nameIn({ subject }: Finding): string {
	return subject.kind === 'member' ? subject.name || subject.endpoint : '';
}
