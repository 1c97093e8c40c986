import { t } from '../../base/localize.ts';
import type { ClusterIdentity } from '../../model/cluster-identity.ts';
import type { StoredDatabase } from '../../model/disk-facts.ts';

export { isSameCluster, type ClusterIdentity } from '../../model/cluster-identity.ts';

export function identityOf(clusterId: string, database: StoredDatabase): ClusterIdentity {
	const { members, removedMembers, revision, createdAt } = database;
	return {
		clusterId,
		memberIds: members.map(({ id }) => id),
		removedIds: removedMembers,
		revision,
		...(createdAt !== undefined && { createdAt }),
	};
}

export function identityInWords({ clusterId, memberIds, revision, createdAt }: ClusterIdentity): string {
	const known = t('cluster {0}, members {1}, revision {2}', clusterId, memberIds.join(' '), revision);
	return createdAt === undefined ? known : `${known}, ${t('created {0}', createdAt)}`;
}
