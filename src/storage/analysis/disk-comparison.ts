import type { MemberDisk, StoredDatabase } from '../../model/disk-facts.ts';
import type { DocumentId, Member } from '../../model/facts.ts';
import { t } from '../../base/localize.ts';
import { identityOf, type ClusterIdentity } from './cluster-identity.ts';
import { areInConflict, committedOf, compareContent, haveTwoHistories, isEmpty, isOutvoted } from './copy-conflicts.ts';
import { findStartObstacles, type LoggedDisk, type StartObstacle } from './start-obstacles.ts';

export { committedOf } from './copy-conflicts.ts';

/** Why a cluster should not be recovered from a member's files. */
export interface Obstacle {
	readonly kind:
		| 'other-cluster'
		| 'new-cluster'
		| 'removed'
		| 'not-listed'
		| 'members-unknown'
		| 'not-a-voter'
		| 'other-history'
		| 'other-data'
		| 'corrupt'
		| 'being-written'
		| StartObstacle['kind'];
	readonly message: string;
}

/** One data directory compared with the others. */
export interface RankedDisk {
	readonly document: DocumentId;
	readonly memberId?: string;
	readonly memberName?: string;
	readonly clusterId?: string;
	/**
	 * The last entry that is known to be committed: the higher of raft's hard state and the index in the database.
	 * `--force-new-cluster` keeps all entries up to here; before etcd 3.5.22 and 3.6.1 only up to the hard state.
	 */
	readonly committed?: number;
	/** Last entry of the WAL. */
	readonly lastIndex?: number;
	readonly lastTerm?: number;
	readonly revision?: number;
	/** Number of uncommitted entries, which `--force-new-cluster` discards. */
	readonly discarded: number;
	/** Number of entries that another member knows to be committed and this one does not. */
	readonly behind: number;
	/** Empty if a cluster can be recovered from these files. */
	readonly obstacles: readonly Obstacle[];
	/** Why the member must not start among the others, although a new cluster can start from its files. */
	readonly onlyAlone?: readonly Obstacle[];
	/** The copies with other data or another history. */
	readonly conflicts?: readonly DocumentId[];
}

export interface DiskComparison {
	/** Cluster ID of most of the members; undefined if it is not known. */
	readonly clusterId?: string;
	/** From the database with the highest raft index. */
	readonly identity?: ClusterIdentity;
	/** Best first: data directories without obstacles before those with obstacles, each group by its content. */
	readonly ranked: readonly RankedDisk[];
	/** The best one without obstacles. Undefined while there are `sides`. */
	readonly best?: RankedDisk;
	/** The latest copy of each side, if copies are in conflict and no majority decides. */
	readonly sides?: readonly DocumentId[];
	/** From the undamaged database with the highest raft index, if there is one. */
	readonly members: readonly Member[];
	/** Members without files in this comparison. */
	readonly unseen: readonly Member[];
	/** Whether the files include a majority of the voters: only then do they contain every acknowledged write. */
	readonly hasMajority: boolean;
	readonly twice: readonly { readonly memberId: string; readonly documents: readonly DocumentId[] }[];
}

/**
 * Ranks the files of several members as a source for a recovery: the latest copy that the majority agrees with, unless the user has
 * named the `source`. Does no I/O.
 */
export function compareDisks(disks: readonly LoggedDisk[], source?: DocumentId): DiskComparison {
	const named = disks.find(({ document }) => document === source);
	const clusterId = named?.clusterId ?? mostFrequentId(disks.filter(disk => !isEmpty(disk))) ?? mostFrequentId(disks);
	const sameId = disks.filter(disk => isOf(disk, clusterId));
	const newClusters = sameId.filter(disk => isNewCluster(disk, sameId));
	const copies = disks.filter(disk => !newClusters.includes(disk));
	const sides = named ? [named] : findSides(copies);
	const chosen = sides.length === 1 ? sameId.find(disk => sides.includes(disk)) : undefined;
	const overruling = (disk: LoggedDisk): Obstacle[] =>
		sameId.includes(disk) && copies.includes(disk) ? whyOverruled(disk, copies, chosen, named !== undefined) : [];
	const own = sameId.filter(disk => copies.includes(disk) && overruling(disk)[0]?.kind !== 'other-history');
	const highestCommitted = Math.max(0, ...own.map(disk => committedOf(disk) ?? 0));
	const ranked = disks
		.map((disk): RankedDisk => {
			const ranking = rank(disk, clusterId, own.includes(disk) ? highestCommitted : 0, newClusters.includes(disk));
			const conflicts = copies.includes(disk) ? copies.filter(other => areInConflict(disk, other, copies)) : [];
			return {
				...ranking,
				obstacles: [...ranking.obstacles, ...overruling(disk)],
				...(conflicts.length > 0 && { conflicts: conflicts.map(({ document }) => document) }),
			};
		})
		.sort((a, b) => Number(b.document === source) - Number(a.document === source) || byWorth(a, b));
	const best = sides.length > 1 ? undefined : ranked.find(({ obstacles }) => obstacles.length === 0);
	const database = furthestDatabase(own);
	const members = database?.members ?? [];
	const seen = new Set(own.map(disk => disk.memberId));
	const voters = members.filter(({ isLearner }) => !isLearner);
	return {
		...(clusterId !== undefined && { clusterId }),
		...(clusterId !== undefined && database && { identity: identityOf(clusterId, database) }),
		ranked,
		...(best && { best }),
		...(sides.length > 1 && { sides: sides.map(({ document }) => document) }),
		members,
		unseen: members.filter(({ id }) => !seen.has(id)),
		hasMajority: voters.filter(({ id }) => seen.has(id)).length * 2 > voters.length,
		twice: twiceOf(own),
	};
}

/** The latest usable copy of each group that agrees and is not outvoted, best first. A running member can be stopped and used. */
function findSides(copies: readonly LoggedDisk[]): LoggedDisk[] {
	const candidates = copies
		.filter(disk => !isOutvoted(disk, copies) && (!isEmpty(disk) || copies.every(isEmpty)))
		.map(disk => ({ disk, ranking: rank(disk, disk.clusterId, 0, false) }))
		.filter(({ ranking }) => ranking.obstacles.every(({ kind }) => kind === 'being-written'))
		.sort((a, b) => byWorth(a.ranking, b.ranking));
	const sides: LoggedDisk[] = [];
	for (const { disk } of candidates) {
		if (sides.every(side => areInConflict(side, disk, copies) || isDisputed(side, disk))) {
			sides.push(disk);
		}
	}
	return sides;
}

/** An alarm shows that two members differ, not which one is right: a corrupt leader raises it for an intact member. */
function isDisputed(a: MemberDisk, b: MemberDisk): boolean {
	const verdict = compareContent(a, b);
	return (!verdict || verdict.isPartial === true) && hasCorruptAlarm(a) !== hasCorruptAlarm(b);
}

function hasCorruptAlarm({ database, memberId }: MemberDisk): boolean {
	return database?.alarms.some(each => each.alarm === 'CORRUPT' && [memberId, '0'].includes(each.memberId)) ?? false;
}

/** Why a copy is given up for another one. `source` is undefined while the user has to choose. */
function whyOverruled(
	disk: LoggedDisk,
	copies: readonly LoggedDisk[],
	source: LoggedDisk | undefined,
	isNamed: boolean,
): Obstacle[] {
	if (!isNamed && isOutvoted(disk, copies)) {
		return [{ kind: 'other-data', message: t('Its data differs from that of the majority.') }];
	}
	if (!source || !areInConflict(disk, source, copies)) {
		return [];
	}
	const name = source.memberName ?? source.document;
	return haveTwoHistories(disk, source, copies)
		? [{ kind: 'other-history', message: t('It has another history than {0}.', name) }]
		: [{ kind: 'other-data', message: t('Its data differs from that of {0}.', name) }];
}

/** Whether its log has other entries than that of the cluster. */
export function isOfOtherCluster({ obstacles }: RankedDisk): boolean {
	return obstacles.some(({ kind }) => ['other-cluster', 'new-cluster', 'other-history'].includes(kind));
}

/** Whether the member can start with its files as a voter of this cluster. One that is being written runs already. */
export function canStart({ obstacles, onlyAlone = [] }: RankedDisk): boolean {
	return onlyAlone.length === 0 && obstacles.every(({ kind }) => kind === 'being-written');
}

/**
 * Whether a member lost its data and bootstrapped a new cluster with the same ID: it is the only voter although it had
 * joined a cluster, or its Kubernetes is newer than that of another member.
 */
function isNewCluster(disk: MemberDisk, others: readonly MemberDisk[]): boolean {
	const { memberId, database, log } = disk;
	if (!database || memberId === undefined) {
		return false;
	}
	const { members, removedMembers, createdAt, consistentIndex = 0 } = database;
	const known = [...members.map(({ id }) => id), ...removedMembers];
	const isAlone =
		hasWholeList(disk) &&
		members.length === 1 &&
		known[0] === memberId &&
		(log?.lastChangeIndex ?? 0) <= consistentIndex;
	return others.some(({ database: other }) => {
		const isLater = createdAt !== undefined && other?.createdAt !== undefined && createdAt > other.createdAt;
		const isJoined = other !== undefined && other.members.length > 1;
		return isLater || (isAlone && isJoined && other.members.some(({ id }) => !known.includes(id)));
	});
}

function rank(disk: LoggedDisk, clusterId: string | undefined, furthest: number, isNew: boolean): RankedDisk {
	const { document, memberId, memberName, log, database } = disk;
	const committed = committedOf(disk);
	const atStart = findStartObstacles(disk);
	const onlyAlone: Obstacle[] = atStart.filter(({ kind }) => kind === 'log-cut' || kind === 'rejected');
	if (hasCorruptAlarm(disk)) {
		onlyAlone.push({ kind: 'corrupt', message: t('The member has an active CORRUPT alarm.') });
	}
	return {
		document,
		...(memberId !== undefined && { memberId }),
		...(memberName !== undefined && { memberName }),
		...(disk.clusterId !== undefined && { clusterId: disk.clusterId }),
		...(committed !== undefined && { committed }),
		...(log?.lastIndex !== undefined && { lastIndex: log.lastIndex }),
		...(log?.lastTerm !== undefined && { lastTerm: log.lastTerm }),
		...(database && { revision: database.revision }),
		discarded: log?.uncommitted.count ?? 0,
		behind: isOf(disk, clusterId) && !isNew ? Math.max(0, furthest - (committed ?? 0)) : 0,
		obstacles: [
			...(isNew
				? [{ kind: 'new-cluster' as const, message: t('The member lost its data and started a new, empty cluster.') }]
				: []),
			...obstaclesOf(disk, clusterId),
			...atStart.filter(each => !onlyAlone.includes(each)),
		],
		...(onlyAlone.length > 0 && { onlyAlone }),
	};
}

function isOf(disk: MemberDisk, clusterId: string | undefined): boolean {
	return disk.clusterId === undefined || disk.clusterId === clusterId;
}

function* obstaclesOf(disk: MemberDisk, clusterId: string | undefined): Generator<Obstacle> {
	const { memberId = '', database, log } = disk;
	if (!isOf(disk, clusterId)) {
		yield { kind: 'other-cluster', message: t('The data belongs to cluster {0}.', disk.clusterId ?? '') };
	}
	if (disk.isMixed) {
		yield { kind: 'being-written', message: t('etcd was writing while the files were read. Stop etcd first.') };
	}
	const membership = log && database && membershipOf(disk);
	if (membership === 'removed') {
		yield { kind: 'removed', message: t('Member {0} was removed from the cluster.', memberId) };
	} else if (membership === 'not-listed') {
		yield { kind: 'not-listed', message: t('Member {0} is not in the member list of its database.', memberId) };
	} else if (membership === 'unknown') {
		yield { kind: 'members-unknown', message: t('The member list could not be read.') };
	} else if (membership === 'listed' && !isVoter(disk)) {
		yield { kind: 'not-a-voter', message: t('Member {0} is not a voter.', memberId) };
	}
}

/** What the member's own database says about it. A damaged database can lack any part of the list. */
export function membershipOf(disk: MemberDisk): 'listed' | 'removed' | 'not-listed' | 'unknown' {
	const { memberId, database } = disk;
	if (memberId === undefined || !database) {
		return 'unknown';
	}
	if (database.removedMembers.includes(memberId)) {
		return 'removed';
	}
	if (database.members.some(({ id }) => id === memberId)) {
		return 'listed';
	}
	return hasWholeList(disk) ? 'not-listed' : 'unknown';
}

/** Whether the member's own database lists it as removed, or has a complete member list without it. */
export function isRemoved(disk: MemberDisk): boolean {
	return ['removed', 'not-listed'].includes(membershipOf(disk));
}

function hasWholeList({ database, damages, isMixed }: MemberDisk): boolean {
	return Boolean(database?.members.length) && !isMixed && !damages.kept.some(({ part }) => part === 'database');
}

function isVoter({ memberId, database }: MemberDisk): boolean {
	const member = database?.members.find(({ id }) => id === memberId);
	const voters = database?.confState?.voters;
	return member?.isLearner === false && (voters === undefined || voters.includes(member.id));
}

/** Compares terms before indexes, as raft does. */
function byWorth(a: RankedDisk, b: RankedDisk): number {
	return (
		Number(a.obstacles.length > 0) - Number(b.obstacles.length > 0) ||
		(b.committed ?? -1) - (a.committed ?? -1) ||
		(b.lastTerm ?? -1) - (a.lastTerm ?? -1) ||
		(b.lastIndex ?? -1) - (a.lastIndex ?? -1) ||
		(b.revision ?? -1) - (a.revision ?? -1)
	);
}

function furthestDatabase(disks: readonly MemberDisk[]): StoredDatabase | undefined {
	const indexOf = ({ database }: MemberDisk) => database?.consistentIndex ?? 0;
	return disks
		.filter(({ database }) => database !== undefined)
		.sort((a, b) => Number(hasWholeList(b)) - Number(hasWholeList(a)) || indexOf(b) - indexOf(a))[0]?.database;
}

function mostFrequentId(disks: readonly MemberDisk[]): string | undefined {
	const values = disks.flatMap(({ clusterId }) => clusterId ?? []);
	const groups = [...Map.groupBy(values, value => value)].sort(([, a], [, b]) => b.length - a.length);
	return groups[0]?.[0];
}

function twiceOf(disks: readonly MemberDisk[]): DiskComparison['twice'] {
	return [...Map.groupBy(disks, ({ memberId }) => memberId)].flatMap(([memberId, each]) =>
		memberId !== undefined && each.length > 1 ? [{ memberId, documents: each.map(({ document }) => document) }] : [],
	);
}
