import { isOfCluster, type SeenCluster } from '../../model/cluster-identity.ts';
import { sameUrl } from '../../model/members.ts';
import { identityOfSnapshot, isOfOtherOrigin, type SnapshotRecord } from './snapshot-record.ts';

/**
 * The snapshots to list for a cluster, by its identity. Clusters from one template can have the same identity: a snapshot
 * is then left to the one of `others` at whose address it was saved. Of a cluster that never responded, only the address
 * is known.
 */
export function ownSnapshots<T extends SnapshotRecord>(
	all: readonly T[],
	cluster: SeenCluster,
	others: readonly SeenCluster[] = [],
): T[] {
	const isOf = (record: T, seen: SeenCluster): boolean =>
		seen.memberIds.length === 0
			? isSavedAt(record, seen.endpoints)
			: isOfCluster(identityOfSnapshot(record), record.takenAt, seen);
	const isClaimed = (record: T, seen: SeenCluster): boolean => isOf(record, seen) && isSavedAt(record, seen.endpoints);
	return all
		.filter(record => !isOfOtherOrigin(record))
		.filter(
			record =>
				isOf(record, cluster) && (isClaimed(record, cluster) || !others.some(other => isClaimed(record, other))),
		);
}

/** False for records without endpoints. */
export function isSavedAt({ endpoints = [] }: SnapshotRecord, urls: readonly string[]): boolean {
	return endpoints.some(endpoint => urls.some(url => sameUrl(url, endpoint)));
}
