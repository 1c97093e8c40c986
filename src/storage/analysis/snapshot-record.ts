import type { ClusterIdentity } from './cluster-identity.ts';
import type { SnapshotRecord } from './snapshot-format.ts';

export type { SnapshotOrigin, SnapshotRecord } from './snapshot-format.ts';

/** A database lists the member that it came from. Without a member list, nothing is known. */
export function isOfOtherOrigin({ memberId, memberIds = [] }: Pick<SnapshotRecord, 'memberId' | 'memberIds'>): boolean {
	return memberIds.length > 0 && !memberIds.includes(memberId);
}

export function identityOfSnapshot({ memberId, memberIds = [memberId], ...record }: SnapshotRecord): ClusterIdentity {
	return { ...record, memberIds };
}
