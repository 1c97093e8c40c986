import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { composed, onlyIf } from '../../procedures/remedy.ts';
import { freeSpace, howToRejoin, replaceIfDamaged, replaceWrongSide } from '../../procedures/member-remedies.ts';
import type { Topic } from './topic.ts';

/** With less free space, the database soon exceeds its quota again after a defragmentation. */
const minFreeShare = 0.1;

export const etcdDataTopics = [
	/** The data directory was lost or replaced, so the member no longer has entries that it acknowledged. */
	{
		id: 'log/raft-broken',
		title: 'Raft state of a member is inconsistent',
		because: 'the Raft state of {0} is inconsistent',
		remedy: composed('Do not restart the member with these files.', replaceIfDamaged),
		severity: 'error',
	},
	/** A member without its WAL does not know which entries it acknowledged, so etcd does not start. */
	{
		id: 'log/wal-damaged',
		title: 'WAL could not be read',
		because: '{0} cannot read its WAL',
		remedy: composed('Do not delete WAL files. After a repair, check the disk.', replaceIfDamaged),
		severity: 'error',
	},
	/** A member cannot start from a damaged snapshot, or from one that does not match its database. */
	{
		id: 'log/snapshot-damaged',
		title: 'Snapshot could not be read',
		because: '{0} cannot read its snapshot',
		remedy: replaceIfDamaged,
		severity: 'error',
	},
	/** A member stops if it cannot open its database or read a page of it. */
	{
		id: 'log/database-failing',
		title: 'Database could not be opened or defragmented',
		because: '{0} cannot open or defragment its database',
		remedy: composed(
			'Make sure that no other etcd process uses the data directory. If none does, check the disk.',
			replaceIfDamaged,
		),
		severity: 'error',
	},
	/** etcd exits if it cannot write to its WAL. */
	{
		id: 'log/disk-full',
		title: 'Disk is full',
		because: '{0} cannot allocate space on its disk',
		remedy:
			'Free disk space, or move the data directory to a larger disk, before you start etcd again. Do not delete files in the data directory.',
		severity: 'error',
		isOfAnyProgram: true,
	},
	/** All members reject writes while the alarm is active. */
	{
		id: 'log/space-exhausted',
		title: 'Space quota was exceeded',
		because: 'etcd rejects writes because of its space quota or another alarm',
		remedy: freeSpace(
			'Run `quorum alarm resolve`. It saves a snapshot, compacts if necessary, defragments and disarms the alarm. Compaction permanently deletes older values of keys. If all data is needed, add `--quota SIZE`.',
		),
		severity: 'error',
		remedyFor: explainFullDatabase,
		endedBy: ['alarm disarmed'],
	},
	/** Without a quota, the database grows until the disk is full. Above 8 GiB, startup and snapshots are slow. */
	{
		id: 'log/quota-doubtful',
		title: 'Space quota is disabled or above the maximum',
		because: 'the space quota of {0} is disabled or above the maximum',
		remedy:
			'Set --quota-backend-bytes on every member to 8589934592 (8 GiB) or less. Restart one member at a time, and only while the cluster tolerates a failure.',
		severity: 'warning',
	},
	/** History that is not compacted is kept and counts toward the quota. */
	{
		id: 'log/compaction-failing',
		title: 'Compaction failed',
		because: '{0} cannot compact its history',
		remedy:
			'Check the error in the log line and the disk. Without compaction, the database grows until it reaches its quota.',
		severity: 'warning',
	},
	/** Members return different data for the same request. */
	{
		id: 'log/data-corrupt',
		title: 'Members have different data',
		because: 'the etcd members have different data',
		remedy: composed(
			'Stop writes if you can.',
			'Compare the members at one revision with `quorum diagnose --deep`.',
			'Do not disarm the alarm while the data differs.',
			replaceWrongSide,
		),
		severity: 'error',
	},
	/** Members that were not compared can be corrupt. */
	{
		id: 'log/corruption-check-inconclusive',
		title: 'Data corruption check could not be completed',
		remedy: 'Repeat the check when all members are running and have caught up.',
		severity: 'info',
		isTransient: true,
	},
	/** Every start with this flag removes the other members and discards uncommitted entries. */
	{
		id: 'log/forced-new-cluster',
		title: 'etcd was started with --force-new-cluster',
		because: '{0} was started with --force-new-cluster',
		isUrgent: true,
		remedy: composed(
			'Remove --force-new-cluster from the flags now, and keep the data directories of all members. If the other members still have quorum, stop this one: it is a second cluster.',
			onlyIf('Continue only if this was a recovery, and this member has the data that you need.', howToRejoin),
		),
		// K3s and RKE2 set the flag themselves: for a reset, and for a temporary etcd on a copy of the data.
		isHarmless: ({ program = '' }, { line }) => /k3s|rke2/i.test(program) && !line.includes('has been reset'),
		severity: 'warning',
	},
] as const satisfies readonly Topic[];

function explainFullDatabase({ defragmented }: LogDigest): string | undefined {
	return defragmented && defragmented.sizeBytes - defragmented.inUseBytes < defragmented.sizeBytes * minFreeShare
		? t(
				'Defragmentation does not help: {0} of {1} are in use. Delete keys that are not needed, or raise the quota: `quorum alarm resolve --quota SIZE`. Its plan also compacts. Compaction permanently deletes older values of keys.',
				formatBytes(defragmented.inUseBytes),
				formatBytes(defragmented.sizeBytes),
			)
		: undefined;
}
