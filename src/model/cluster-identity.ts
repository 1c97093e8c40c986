import { shortHash } from '../base/formats/short-hash.ts';
import type { Facts } from './facts.ts';
import { clusterIdOf, knownMembers, type MemberSummary } from './members.ts';
import { answersOf } from './reply.ts';
import type { ClusterIdentity } from './shapes/cluster-identity-shape.ts';

export type { ClusterIdentity } from './shapes/cluster-identity-shape.ts';

/** Whether a cluster that was seen earlier can be the one that is seen now. */
export function isSameCluster(earlier: ClusterIdentity, now: ClusterIdentity): boolean {
	if (earlier.clusterId !== now.clusterId) {
		return false;
	}
	if (earlier.createdAt !== undefined && now.createdAt !== undefined) {
		return earlier.createdAt === now.createdAt;
	}
	const { memberIds, removedIds } = now;
	const isKnown = (id: string) => memberIds.includes(id) || (removedIds?.includes(id) ?? false);
	const isSameMembers = removedIds ? earlier.memberIds.every(isKnown) : earlier.memberIds.some(isKnown);
	return earlier.revision <= now.revision && isSameMembers;
}

/** What is known about a running cluster, which may be down now. */
export interface SeenCluster {
	/** Empty if no member responded. */
	readonly clusterId: string;
	readonly memberIds: readonly string[];
	/** Infinite if it is not known. */
	readonly revision: number;
	/** When the revision was read, in milliseconds since 1970. */
	readonly at: number;
	readonly createdAt?: string;
	readonly endpoints: readonly string[];
}

/** The last known members and ID identify a cluster that does not respond. */
export function seenCluster(
	{ statuses = [], memberLists = [], now = 0 }: Partial<Facts>,
	members: readonly Pick<MemberSummary, 'id' | 'endpoint'>[] = [],
	lastId = '',
): SeenCluster {
	const clusterId = clusterIdOf({ statuses }) || lastId;
	const answers = answersOf(statuses).filter(({ answer }) => answer.clusterId === clusterId);
	const ids = [...knownMembers({ memberLists }), ...members].map(({ id }) => id);
	// A member without a leader can be far behind.
	const revisions = answers.filter(({ answer }) => answer.leaderId !== '0').map(({ answer }) => answer.revision);
	return {
		clusterId,
		memberIds: [...ids, ...answers.map(({ answer }) => answer.memberId)].filter(id => id !== ''),
		revision: revisions.length === 0 ? Infinity : Math.max(...revisions),
		at: now,
		endpoints: (answers.length > 0 ? answers : [...statuses, ...members]).map(({ endpoint }) => endpoint),
	};
}

/** Whether the data that a cluster had at `takenAt` can be that of `seen`. Data that is newer can have a higher revision. */
export function isOfCluster(data: ClusterIdentity, takenAt: number, seen: SeenCluster): boolean {
	return isSameCluster(data, {
		...seen,
		clusterId: seen.clusterId || data.clusterId,
		revision: takenAt > seen.at ? Infinity : seen.revision,
	});
}

/** Stands for an endpoint in recordings, which are shared and must not list the addresses of other clusters. */
export function endpointTag(url: string): number {
	return shortHash(url.toLowerCase().replace(/(?<!\/)\/+$/, ''));
}
