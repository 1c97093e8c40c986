import type { MemberDisk, StoredDatabase } from '../../model/disk-facts.ts';
import { quorumOf } from '../../model/members.ts';

/** The files of a member, and whether it had a leader when they were read. That is undefined if it is not known. */
export type Copy = MemberDisk & { readonly hasLeader?: boolean | undefined };

/** A compaction removes the last change if that is a deletion. An empty store is at revision 1. */
export function currentRevisionOf({ revision, compactRevision }: StoredDatabase): number {
	return Math.max(revision, compactRevision, 1);
}

export function committedOf({ log, database }: MemberDisk): number | undefined {
	const known = [log?.commitIndex, database?.consistentIndex].filter(index => index !== undefined);
	return known.length === 0 ? undefined : Math.max(...known);
}

/** Whether no key was ever written to it. */
export function isEmpty({ database }: MemberDisk): boolean {
	return database !== undefined && currentRevisionOf(database) === 1;
}

/** Whether all keys of its database could be read. */
export function isIntact(disk: MemberDisk): disk is MemberDisk & { readonly database: StoredDatabase } {
	const { database, damages, isMixed } = disk;
	return database !== undefined && !isMixed && !damages.kept.some(({ part }) => part === 'database');
}

export interface ContentVerdict {
	readonly isSame: boolean;
	readonly revision: number;
	/** Only some keys could be compared. */
	readonly isPartial?: boolean;
}

/** Whether two databases have the same data, apart from later writes. Undefined if they were not compared. */
export function compareContent(a: MemberDisk, b: MemberDisk): ContentVerdict | undefined {
	if (!isIntact(a) || !isIntact(b)) {
		return undefined;
	}
	const keys = a.database.comparisons?.find(({ document }) => document === b.document);
	if (keys?.isSame && (lacksWrites(a, b) || lacksWrites(b, a))) {
		return { isSame: false, revision: keys.revision + 1 };
	}
	// HashKV also covers old values, but depends on the compaction.
	const [own, other] = [a.database.hash, b.database.hash];
	const history =
		own && other && own.compactRevision === other.compactRevision && own.revision === other.revision
			? { isSame: own.hash === other.hash, revision: own.revision }
			: undefined;
	return [keys, history].find(each => each?.isSame === false) ?? keys ?? history;
}

/** The revision follows from the log, so a member that has applied as many entries cannot have a lower one. */
function lacksWrites({ database, clusterId }: MemberDisk, other: MemberDisk): boolean {
	if (!database || !other.database || clusterId === undefined || clusterId !== other.clusterId) {
		return false;
	}
	const hasAppliedAll = (database.consistentIndex ?? 0) >= (other.database.consistentIndex ?? Infinity);
	return hasAppliedAll && currentRevisionOf(database) < currentRevisionOf(other.database);
}

/** Whether their logs have parted, so that one can have writes that the other will never get. `all` are the copies of all members. */
export function haveTwoHistories(a: Copy, b: Copy, all: readonly Copy[]): boolean {
	if (a.clusterId !== undefined && b.clusterId !== undefined && a.clusterId !== b.clusterId) {
		return true;
	}
	return (
		wentOnWithout(a, b) || wentOnWithout(b, a) || isBehindDespiteLeader(a, b, all) || isBehindDespiteLeader(b, a, all)
	);
}

/** `--force-new-cluster` removes the other members without asking them, so they can continue the old log. */
function wentOnWithout(forced: Copy, other: Copy): boolean {
	const { memberId = '', database, log } = other;
	if (!database || !forced.database?.removedMembers.includes(memberId) || database.removedMembers.includes(memberId)) {
		return false;
	}
	const applied = database.consistentIndex ?? 0;
	// Up to this entry, the member has not seen its removal.
	const unaware = (log?.lastChangeIndex ?? 0) <= applied ? (committedOf(other) ?? 0) : applied;
	const content = compareContent(forced, other);
	const voters = database.members.filter(({ isLearner }) => !isLearner);
	const removed = voters.filter(({ id }) => forced.database?.removedMembers.includes(id));
	return (
		unaware > (forced.database.consistentIndex ?? Infinity) ||
		(forced.hasLeader === true && other.hasLeader === true) ||
		content?.isSame === false ||
		// A compaction hides what they wrote, and they had the votes to write.
		(content?.isPartial === true && removed.length >= quorumOf(voters.length))
	);
}

/** A leader has every committed entry of its cluster. */
function isBehindDespiteLeader(led: Copy, other: Copy, all: readonly Copy[]): boolean {
	if (!led.hasLeader || other.hasLeader !== false) {
		return false;
	}
	const ends = all
		.filter(({ hasLeader, clusterId }) => hasLeader && clusterId === led.clusterId)
		.map(copy => Math.max(copy.log?.lastIndex ?? Infinity, committedOf(copy) ?? 0));
	return (committedOf(other) ?? 0) > Math.max(...ends);
}

/** Whether a cluster that starts from one of them lacks data of the other that is not just later. */
export function areInConflict(a: Copy, b: Copy, all: readonly Copy[]): boolean {
	return a !== b && (haveTwoHistories(a, b, all) || compareContent(a, b)?.isSame === false);
}

/**
 * Whether more members of one history have other data than this copy. An empty copy has no vote, and neither has one that agrees
 * with both sides because it ends before the difference. No majority decides between two histories.
 */
export function isOutvoted(copy: Copy, all: readonly Copy[]): boolean {
	const differs = (a: Copy, b: Copy): boolean => compareContent(a, b)?.isSame === false;
	const votesFor = (side: Copy, against: Copy): number => {
		const agreeing = all.filter(
			each => each === side || (compareContent(each, side)?.isSame && differs(each, against)),
		);
		return new Set(agreeing.filter(each => !isEmpty(each)).map(each => each.memberId ?? each.document)).size;
	};
	return all.some(
		other =>
			differs(copy, other) && !haveTwoHistories(copy, other, all) && votesFor(other, copy) > votesFor(copy, other),
	);
}
