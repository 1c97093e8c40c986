import type { ClusterIdentity } from './cluster-identity.ts';

/** Origin of a snapshot, which its file does not contain. */
export interface SnapshotOrigin {
	readonly cluster: string;
	readonly clusterId: string;
	readonly member: string;
	readonly memberId: string;
	readonly etcdVersion: string;
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	/** Revision of the member when the snapshot was requested; a snapshot with a lower one is outdated. */
	readonly atLeastRevision: number;
	/** Where members responded, which tells apart clusters from one template; undefined in records of earlier versions. */
	readonly endpoints?: readonly string[];
}

/** Catalog entry of a valid snapshot, written only after the whole file was verified. */
export interface SnapshotRecord extends SnapshotOrigin {
	readonly path: string;
	readonly sizeBytes: number;
	readonly revision: number;
	/** Number of keys in all buckets. */
	readonly entries: number;
	/** Hexadecimal hash of the database, which etcd appended to the file. */
	readonly sha256: string;
	readonly verifiedAt: number;
	/** Member IDs in its database; undefined in records of earlier versions of Quorum. */
	readonly memberIds?: readonly string[];
	readonly removedIds?: readonly string[];
	readonly createdAt?: string;
	/** The last successful restore to a temporary etcd. */
	readonly rehearsed?: { readonly at: number; readonly etcdVersion: string };
}

/** A database lists the member that it came from. Without a member list, nothing is known. */
export function isOfOtherOrigin({ memberId, memberIds = [] }: Pick<SnapshotRecord, 'memberId' | 'memberIds'>): boolean {
	return memberIds.length > 0 && !memberIds.includes(memberId);
}

export function identityOfSnapshot({ memberId, memberIds = [memberId], ...record }: SnapshotRecord): ClusterIdentity {
	return { ...record, memberIds };
}
