import { byInstallation, onlyIf, unlessManaged } from '../../procedures/remedy.ts';
import { howToReplace, replaceIfDamaged } from '../../procedures/member-remedies.ts';
import { about, withError } from './counting.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';
import { runtimeDatabasePanic } from './runtime.ts';

const dataLost: Explanation = {
	id: 'etcd-data-lost',
	layer: 'etcd',
	needsReplacement: true,
	because: '{0} has lost its data directory',
	remedy: remedies.lostData,
};

const dataDamaged: Explanation = {
	id: 'etcd-data-damaged',
	layer: 'etcd',
	needsReplacement: true,
	because: 'the data directory of {0} is damaged',
	remedy: replaceIfDamaged,
};

const dataLocked: Explanation = {
	id: 'etcd-data-locked',
	layer: 'etcd',
	because: 'another process has locked the data directory of {0}',
	remedy: byInstallation({
		usual: unlessManaged(
			'Find the other process with `lslocks`. A copy of the manifest in the manifest folder, or a systemd unit, can start a second one.',
			'Find the other process with `lslocks`. It can be left from an earlier start.',
		),
		talos: 'Find the other process with `talosctl --nodes=NODE processes`.',
		statefulSet: 'Check whether another pod or container uses the same volume.',
	}),
};

const databaseAwaited: Explanation = {
	id: 'etcd-database-awaited',
	layer: 'etcd',
	because: '{0} is waiting for its database, which is locked by another process or loading very slowly',
	remedy: dataLocked.remedy,
};

const pagesDamaged = { ...dataDamaged, variants: [runtimeDatabasePanic] };
const unreadable: LogRule = {
	pattern: /invalid database|checksum error|file size too small|version mismatch/i,
	...dataDamaged,
};

/** The data directory: WAL, snapshots and the database. Also messages of bbolt. */
export const etcdDataRules: readonly LogRule[] = rulesOf(
	['etcd'],
	[
		{
			pattern: /member \S+ has already been bootstrapped/,
			topic: 'start-refused',
			name: 'member … has already been bootstrapped',
			isLeading: true,
			...dataLost,
		},
		...about('raft-broken', [
			{
				pattern: /tocommit\(\d+\) is out of range|raft log corrupted, truncated, or lost/,
				name: 'tocommit(…) is out of range [lastIndex(…)]',
				isLeading: true,
				...dataLost,
				variants: [
					{
						// A new data directory already has one entry for each member in --initial-cluster.
						id: 'etcd-old-data',
						pattern: /\[lastIndex\(\d{2}/,
						layer: 'etcd',
						needsReplacement: true,
						because: '{0} was started with old data',
						remedy: onlyIf(
							'Look for newer data of {0}. Continue only if it has none, and no disk or path was mixed up.',
							howToReplace,
						),
					},
				],
			},
			{
				pattern: /^consistent_index\(\d+\) is older than snapshot index/,
				name: 'consistent_index(…) is older than snapshot index (…)',
			},
			{ pattern: 'unexpected committed entry index' },
			{ pattern: 'unexpected leader snapshot from outdated index' },
		]),
		{
			id: 'etcd-data-differs',
			pattern: /found data inconsistency with peers/,
			layer: 'etcd',
			needsReplacement: true,
			because: 'the data of {0} differs from the data of its peers',
			remedy: onlyIf(
				'Keep its data directory, and compare it with a snapshot of another member: `quorum inspect PATH diff OTHER`. The majority may be the side that lost data. Continue only if the majority has all data.',
				howToReplace,
			),
		},
		...about('wal-damaged', [
			{ pattern: 'failed to read WAL, cannot be repaired', ...withError, ...dataDamaged },
			{ pattern: 'failed to repair WAL', ...withError, ...dataDamaged },
			{ pattern: 'failed to open WAL', ...withError },
			{ pattern: 'failed to repair', fields: ['path', 'error'] },
			{ pattern: 'repaired WAL', severity: 'warning', fields: ['error'] },
			{ pattern: /(?:walpb|wal): crc mismatch/, name: 'walpb: crc mismatch', ...dataDamaged },
		]),
		...about('snapshot-damaged', [
			{ pattern: 'snap file is corrupt', fields: ['path'] },
			{ pattern: 'renamed to a broken snap file', fields: ['path'] },
			{
				pattern: 'failed to recover v3 backend from snapshot',
				fields: ['error'],
				findingRemedy: replaceIfDamaged,
				...dataDamaged,
			},
			{ pattern: 'failed to find [SNAPSHOT-INDEX].snap.db', fields: ['snapshot-file-path'] },
			{
				pattern: /database file \(.{0,200}\) does not match with snapshot/,
				name: 'database file (…) does not match with snapshot (index …)',
				isLeading: true,
				...dataDamaged,
			},
			{
				pattern: /database file \(.{0,200}\) of the backend is missing/,
				name: 'database file (…) of the backend is missing',
				isLeading: true,
				...dataDamaged,
			},
		]),
		{
			pattern:
				/snap: crc mismatch|\bwal: (?:.{0,80}corrupt|max entry size limit|file not found|snapshot not found|slice bounds|conflicting metadata)|failed to find database snapshot|recovering backend from snapshot error/i,
			...dataDamaged,
		},
		{ pattern: /freepages: failed to get all reachable pages|invalid freelist page/, ...pagesDamaged },
		{ pattern: /cannot open database at/, variants: [unreadable] },
		...about('database-failing', [
			{ pattern: 'unexpected panic during defrag' },
			{ pattern: 'failed to rename tmp database', ...withError },
			{ pattern: 'failed to open database', fields: ['path', 'error'], variants: [unreadable] },
			{
				pattern: 'db file is flocked by another process, or taking too long',
				fields: ['path'],
				...databaseAwaited,
			},
			{ pattern: 'failed to defragment', ...withError },
			{
				pattern: /file already locked|TryLockFile failed/,
				name: 'fileutil: file already locked',
				variants: [{ pattern: /fileutil: /, ...dataLocked }],
			},
			{
				pattern: /\bpage \d+ already freed|invalid page (?:type|allocation)|assertion failed: Page expected/,
				name: 'page … already freed',
				...pagesDamaged,
			},
		]),
		{
			...dataDamaged,
			id: 'etcd-database-crash',
			needsComponent: true,
			// `fault` is an error of Go: the database file is shorter than its memory map.
			pattern:
				/^(?:fatal error: )?fault$|invalid database|^(?:panic: |runtime error: ).{0,200}\b(?:page|freelist|meta)\b/,
		},
		{
			...dataDamaged,
			id: 'etcd-database-panic',
			pattern: /^(?:panic: )?runtime error: |^(?:fatal error: )?fault$/,
			withLine: /\bb?bolt(?:@v[\d.]+)?[./]/,
		},
		{ pattern: /another etcd process is (?:using|running)/, ...dataLocked },
		{
			id: 'etcd-data-not-created',
			pattern: /cannot access data directory: mkdir ([^:]{1,300}): permission denied/,
			target: 'file',
			because: '{0} may not create its data directory {1}',
			remedy:
				'If the path is right, let the user of etcd enter each folder above it. Create the directory only for a new member.',
		},
		{
			id: 'etcd-data-permission',
			pattern:
				/(?:cannot access data directory|error listing data dir|failed to list data directory).{0,300}(?:permission denied|but the permission is)/,
			target: 'file',
			because: '{0} has no access to its data directory',
			remedy:
				'Make the user of etcd the owner of the data directory and its files, and set its permissions to 0700. After a restore as root, the owner is root. Also check SELinux labels.',
		},
		{ pattern: 'failed to preallocate space when creating a new WAL', topic: 'disk-full', ...withError },
		...about('space-exhausted', [
			{ pattern: 'message exceeded backend quota; raising alarm', fields: ['quota-size-bytes'] },
			{ pattern: 'alarm raised', fields: ['alarm', 'from'] },
			{ pattern: 'alarm disarmed', severity: 'info', fields: ['alarm', 'from'] },
			{ pattern: 'serving /health false due to an alarm', fields: ['alarm'] },
			{ pattern: /^alarm \w+ raised by peer /, name: 'alarm … raised by peer … (3.4)' },
		]),
		...about('quota-doubtful', [
			{ pattern: 'quota exceeds the maximum value', fields: ['quota-size-bytes'] },
			{
				pattern: /^backend quota \d+ exceeds maximum recommended quota/,
				name: 'backend quota … exceeds maximum (3.4)',
			},
			{ pattern: 'disabled backend quota' },
		]),
		...about('compaction-failing', [
			{ pattern: 'failed auto periodic compaction', ...withError },
			{ pattern: 'failed auto revision compaction', ...withError },
			{ pattern: 'Failed compaction', ...withError },
			{ pattern: 'compaction encountered error', ...withError },
		]),
		...about('data-corrupt', [
			{ pattern: 'found different hash values from remote peer', fields: ['remote-peer-id', 'remote-peer-revision'] },
			{ pattern: 'checkInitialHashKV failed', ...withError },
			{ pattern: 'found hash mismatch', fields: ['leader-revision'] },
			{ pattern: "revision from follower must be less than or equal to leader's", fields: ['follower-peer-id'] },
			{
				pattern: "compact revision from follower must be less than or equal to leader's",
				fields: ['follower-peer-id'],
			},
			{ pattern: 'same compact revision then hashes must match', fields: ['follower-peer-id'] },
			{ pattern: 'Detected compaction hash mismatch', fields: ['member', 'compact-revision'] },
			{
				pattern:
					'Detected compaction hash mismatch but cannot identify the corrupted members, so intentionally set the memberID as 0',
			},
		]),
		...about('corruption-check-inconclusive', [
			{ pattern: 'cannot fetch hash from slow remote peer', fields: ['remote-peer-id'] },
			{ pattern: 'cannot fetch hash from remote peer; local member is behind', fields: ['remote-peer-id'] },
			{ pattern: "Skipped peer's hash", fields: ['peer'] },
			{ pattern: 'skipped revision in compaction hash check; was not able to check all peers' },
			{ pattern: 'found different compact revision values from remote peer', fields: ['remote-peer-id'] },
			{ pattern: 'failed hash kv request', ...withError },
		]),
		...about('forced-new-cluster', [
			{
				pattern: 'discarding uncommitted WAL entries',
				fields: ['number-of-uncommitted-entries', 'entry-index', 'entry-term'],
			},
			{ pattern: 'forcing restart member', fields: ['commit-index'] },
			{ pattern: /^discarding \d+ uncommitted WAL entries/, name: 'discarding … uncommitted WAL entries (3.4)' },
		]),
	],
);
