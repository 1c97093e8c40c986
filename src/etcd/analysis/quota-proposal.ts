import { GiB } from '../../base/bytes.ts';
import type { Facts } from '../../model/facts.ts';
import type { Problem } from '../../model/finding.ts';
import { quotaOf } from '../../model/members.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import { ofCluster } from './cluster.ts';

/** The quota of a member in bytes: negative if it is disabled, undefined if it is not known. */
export interface MemberQuota {
	readonly name: string | undefined;
	readonly quotaBytes: number | undefined;
}

/** To spread into a problem; empty if no quota is safe. */
type Proposed = Pick<Problem, 'proposal'>;

const flag = 'quota-backend-bytes';
/** DefaultQuotaBytes and MaxQuotaBytes in etcd's quota.go. */
const [defaultBytes, maximumBytes] = [2 * GiB, 8 * GiB];
/** No check warns below this share of the quota. */
const fullShare = 0.75;

/** Lint warns below this quota, and proposes the default. */
export const smallestQuotaBytes = GiB / 2;

/** The quota to propose instead of `bytes` for a cluster whose largest quota is `largestBytes`. */
export function atLeastAdvised(bytes: number, largestBytes: number): number {
	return largestBytes < smallestQuotaBytes ? Math.max(bytes, defaultBytes) : bytes;
}

/**
 * One quota for all members that is above `ownBytes` and has room for the largest database: the largest one in use, or a
 * multiple of it up to the recommended maximum. No member gets a lower one.
 */
export function raisedQuota(members: readonly MemberQuota[], ownBytes: number, sizeBytes: number): Proposed {
	const largest = Math.max(0, ...members.map(({ quotaBytes = 0 }) => quotaBytes)) || defaultBytes;
	const needed = Math.max(ownBytes + 1, Math.floor(sizeBytes / fullShare) + 1);
	let bytes = atLeastAdvised(largest, largest);
	while (bytes < needed && bytes < maximumBytes) {
		bytes = Math.min(2 * bytes, maximumBytes);
	}
	const concerned = members.filter(({ quotaBytes = 0 }) => quotaBytes < bytes);
	return bytes < needed ? {} : proposed(concerned, bytes, { min: Math.max(needed, largest) });
}

/** `raisedQuota` for the members that respond; nothing while the quota of one is not known, because it can be higher. */
export function raisedQuotaOf(facts: Pick<Facts, 'statuses' | 'metrics'>, ownBytes: number): Proposed {
	const members = quotasIn(facts);
	return members.some(({ quotaBytes }) => quotaBytes === undefined)
		? {}
		: raisedQuota(members, ownBytes, largestDatabaseOf(facts));
}

/** Only for databases far below the new quota: one that reaches it stops all writes. */
export function loweredQuotaOf(facts: Pick<Facts, 'statuses' | 'metrics'>, bytes: number): Proposed {
	const members = quotasIn(facts);
	const sizeBytes = largestDatabaseOf(facts);
	const concerned = members.filter(({ quotaBytes = 0 }) => quotaBytes > bytes);
	return members.some(({ quotaBytes }) => quotaBytes === undefined) || sizeBytes > bytes / 4
		? {}
		: proposed(concerned, bytes, { min: Math.ceil(sizeBytes / fullShare), max: bytes });
}

function quotasIn({ statuses, metrics }: Pick<Facts, 'statuses' | 'metrics'>): MemberQuota[] {
	return ofCluster(statuses, statuses).map(reply => ({
		name: reply.memberName,
		quotaBytes: isAnswered(reply) ? quotaOf(reply, metrics) : undefined,
	}));
}

function largestDatabaseOf({ statuses }: Pick<Facts, 'statuses'>): number {
	return Math.max(0, ...answersOf(ofCluster(statuses, statuses)).map(({ answer }) => answer.dbSizeBytes));
}

function proposed(members: readonly MemberQuota[], bytes: number, range: { min: number; max?: number }): Proposed {
	return {
		proposal: {
			component: 'etcd',
			members: members.flatMap(({ name }) => name || []),
			flags: { [flag]: String(bytes) },
			accepted: { flag, ...range },
			isSet: members.some(({ quotaBytes }) => quotaBytes !== defaultBytes),
		},
	};
}
