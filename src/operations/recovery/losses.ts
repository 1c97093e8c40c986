import type { UncommittedEntry } from '../../model/disk-facts.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { compareVersions, parseVersion } from '../../base/version.ts';
import { isOfOtherCluster, type DiskComparison } from '../../storage/analysis/disk-comparison.ts';
import { dataDirOf, type Assessed, type HostRank } from './assessment.ts';
import type { Unread } from './unread.ts';

interface Seen {
	readonly ranking: readonly HostRank[];
	readonly comparison: DiskComparison;
	readonly seen: readonly Assessed[];
	readonly discarded: readonly UncommittedEntry[];
}

/** Whether Kubernetes renews the key constantly, so that a lost write has no effect. */
export function isRenewed(key: string): boolean {
	return /^\/registry\/(leases|masterleases|peerserverleases|events)\//.test(key);
}

/** Whether a restore leaves the key out of its comparisons. API servers note their compactions in `compact_rev_key`. */
export function isBookkeeping(key: string): boolean {
	return isRenewed(key) || key === 'compact_rev_key';
}

export function entryLoss({ index, term, request, keys }: UncommittedEntry): string {
	return t(
		'Entry {0} of term {1}: {2} {3}. It may have been acknowledged.',
		index,
		term,
		request,
		[...new Set(keys)].join(' '),
	);
}

/** What is lost if the cluster is recovered from the best files; single entries last. */
export function lossesOfForce(best: HostRank, { ranking, comparison, seen, discarded }: Seen): string[] {
	return [
		...alarmLosses(best, comparison),
		...aheadOf(best, ranking),
		...unseenLosses(comparison),
		...oldEtcd(best.host, seen),
		...unlistedOf(seen.filter(({ writes }) => writes === undefined)),
		...discarded.filter(({ keys }) => keys.length === 0 || !keys.every(isRenewed)).map(entryLoss),
	];
}

/** A loss cannot be excluded where data is not known. */
export function unreadLosses(unread: readonly Unread[]): string[] {
	const names = unread.map(({ name }) => name);
	return names.length === 0 ? [] : [t('Not known: the data of {0} was not read.', names.join(', '))];
}

/** Databases that an administrator or an earlier plan put aside on hosts that have no data now. */
export function otherDatabaseLosses(seen: readonly Assessed[]): string[] {
	return seen.flatMap(({ host, data, disk }) =>
		(disk ? [] : (data?.otherDatabases ?? [])).map(path =>
			t('Not known: {0} has the database {1}, which was not read and may be newer.', host.name, path),
		),
	);
}

/** Writes to a new cluster that a member started without its data. */
export function lossesOfNewClusters(hosts: readonly Assessed[]): string[] {
	return hosts.flatMap(({ host, look, writes }) => [
		t(
			'{0} keys that were written to the new cluster on {1}. Its data stays on {1}, below {2}.',
			writes?.count ?? '?',
			host.name,
			look ? dataDirOf(look) : '?',
		),
		...(writes?.kept.map(key => t('Written to the new cluster on {0}: {1}', host.name, key)) ?? []),
	]);
}

/** Comes first, because a summary shows only the first losses. */
export function countOwnKeys(hosts: readonly Assessed[]): string[] {
	return hosts.flatMap(({ host, ownKeys }) =>
		ownKeys?.count ? t('Keys of {0} that the recovered data lacks: {1}.', host.name, ownKeys.count) : [],
	);
}

/** The keys of hosts whose data is in conflict with another copy. A key that several of them have is listed once. */
export function listOwnKeys(hosts: readonly Assessed[]): string[] {
	const listed = new Set<string>();
	return hosts.flatMap(({ host, disk, ownKeys }) => {
		const { count = 0, kept = [] } = ownKeys ?? {};
		const keys = kept.filter(key => !listed.has(key));
		keys.forEach(key => listed.add(key));
		const command = shellCommand(['quorum', 'inspect', disk?.document ?? '', 'keys']);
		return [
			...keys.map(key => t('Only on {0}: {1}', host.name, key)),
			...(count > kept.length
				? [
						t(
							'Only on {0}: {1} more {1|key|keys}. `{2}` lists all of its keys.',
							host.name,
							count - kept.length,
							command,
						),
					]
				: []),
		];
	});
}

/** The alarm shows that two members differed, and the other one may be gone. */
function alarmLosses({ host, rank }: HostRank, { ranked }: DiskComparison): string[] {
	const hasAlarm = rank.onlyAlone?.some(({ kind }) => kind === 'corrupt');
	const isConfirmed = ranked.filter(({ obstacles }) => obstacles.length === 0).length > 1;
	return hasAlarm && !isConfirmed
		? [t('Not known: {0} has a CORRUPT alarm, and no other copy confirms its data.', host)]
		: [];
}

/** Entries that other members committed and these files lack; they are certainly lost. */
function aheadOf(best: HostRank, ranking: readonly HostRank[]): string[] {
	const kept = best.rank.committed ?? 0;
	return ranking
		.filter(({ rank }) => (rank.committed ?? 0) > kept && !isOfOtherCluster(rank))
		.map(({ host, rank }) =>
			t(
				'Entries {0} to {1}, which are committed on {2} but not known to be on {3}. {4}',
				kept + 1,
				rank.committed ?? 0,
				host,
				best.host,
				rank.obstacles.map(({ message }) => message).join(' '),
			),
		);
}

/** Reports the number of entries that are not listed. */
function unlistedOf(seen: readonly Assessed[]): string[] {
	return seen.flatMap(({ host, disk }) => {
		const { count = 0, kept = [] } = disk?.log?.uncommitted ?? {};
		return count > kept.length
			? [
					t(
						'{0} more {0|entry|entries} in the log of {1}. {0|Its|Their} keys are not listed here.',
						count - kept.length,
						host.name,
					),
				]
			: [];
	});
}

function unseenLosses({ hasMajority, unseen }: DiskComparison): string[] {
	return hasMajority
		? []
		: [
				t(
					'Writes that exist only on {0}. The files of a majority were not read, so acknowledged writes may be missing.',
					unseen.map(({ name, id }) => name || id).join(', '),
				),
			];
}

/** First versions that keep database entries after raft's stored commit index. Source: etcd, bootstrap.go. */
const keepsApplied = [
	{ major: 3, minor: 5, patch: 22 },
	{ major: 3, minor: 6, patch: 1 },
];

function oldEtcd(host: string, seen: readonly Assessed[]): string[] {
	const best = seen.find(each => each.host.name === host);
	const version = parseVersion(best?.look?.version ?? '');
	const { commitIndex = 0 } = best?.disk?.log ?? {};
	const applied = best?.disk?.database?.consistentIndex ?? 0;
	const since = keepsApplied.findLast(({ minor }) => minor <= (version?.minor ?? 0)) ?? keepsApplied[0];
	const isOld = version !== undefined && since !== undefined && compareVersions(version, since) < 0;
	return isOld && applied > commitIndex
		? [
				t(
					'etcd {0} drops entries {1} to {2}, which are in the database, and can skip as many new entries. Start with a newer patch release.',
					best?.look?.version ?? '',
					commitIndex + 1,
					applied,
				),
			]
		: [];
}

/** A restore that did not reach all members leaves two clusters, and the smaller one can have the later writes. */
export function lossesOfOtherClusters(ranking: readonly HostRank[]): string[] {
	return ranking
		.filter(({ rank }) => rank.obstacles.some(({ kind }) => kind === 'other-cluster'))
		.map(({ host, rank }) =>
			t(
				'Writes to cluster {0} on {1} (revision {2}). If a restore created that cluster, they are the latest.',
				rank.clusterId ?? '?',
				host,
				rank.revision ?? '?',
			),
		);
}
