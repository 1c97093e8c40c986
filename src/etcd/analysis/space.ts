import { MiB } from '../../base/bytes.ts';
import { whoIs } from './alarms.ts';
import { ofCluster } from './cluster.ts';
import type { Facts, From, Status } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { quotaOf } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { newestOf, sampleValue } from './counters.ts';
import { votersOf, type Voter } from './quorum.ts';

export interface Space {
	readonly from: From;
	readonly sizeBytes: number;
	/** Without free pages. */
	readonly inUseBytes: number;
	readonly quotaBytes: number;
	readonly isFull: boolean;
}

/** A write copies the page of its neighbors. With large values, the first writes after a defragmentation take several MiB. */
const reserveBytes = 16 * MiB;

/** Whether a defragmentation alone brings the database clearly below its quota. False if a value is not reported. */
export function fitsAfterDefragmentation(inUseBytes: number, quotaBytes = 0): boolean {
	return inUseBytes > 0 && inUseBytes < Math.max(0.5 * quotaBytes, 0.8 * quotaBytes - reserveBytes);
}

/** etcd rejects the write that would exceed the quota, so a full database is slightly smaller than the quota. */
const fullShare = 0.9;

/** Database size and quota of each member that reports both. */
export function sizesOf({ statuses, metrics }: Pick<Facts, 'statuses' | 'metrics'>): Space[] {
	return answersOf<Status>(ofCluster(statuses, statuses)).flatMap(reply => {
		const quotaBytes = quotaOf(reply, metrics);
		const { dbSizeBytes: sizeBytes, dbSizeInUseBytes: inUseBytes } = reply.answer;
		return quotaBytes === undefined || quotaBytes <= 0
			? []
			: [{ from: reply, sizeBytes, inUseBytes, quotaBytes, isFull: sizeBytes > fullShare * quotaBytes }];
	});
}

/** The same from the metrics alone, for an access without the client port. */
export function sizesInMetrics(metrics: Facts['metrics']): Space[] {
	return answersOf(metrics).flatMap(from => {
		const read = (name: string): number => sampleValue(newestOf(from), name) ?? 0;
		const quotaBytes = read('etcd_server_quota_backend_bytes');
		const sizeBytes = read('etcd_mvcc_db_total_size_in_bytes');
		const inUseBytes = read('etcd_mvcc_db_total_size_in_use_in_bytes');
		return quotaBytes > 0
			? [{ from, sizeBytes, inUseBytes, quotaBytes, isFull: sizeBytes > fullShare * quotaBytes }]
			: [];
	});
}

/** etcd rejects each new value, also before an alarm is active. */
export function isOverQuota({ sizeBytes, quotaBytes }: Space): boolean {
	return sizeBytes >= quotaBytes;
}

/** The voters that raised NOSPACE and may still be full. The sizes of the others say nothing about them: each has its own quota. */
export function findUnmeasured(facts: Partial<Facts>, findings: readonly Finding[]): From[] {
	return findRaisers(facts, findings, ['not-asked', 'silent']);
}

/** The voters in one of these states that raised NOSPACE. */
export function findRaisers(
	facts: Partial<Facts>,
	findings: readonly Finding[],
	states: readonly Voter['state'][],
): From[] {
	const { statuses = [], memberLists = [] } = facts;
	const hasRaised = (id: string): boolean =>
		findings.some(
			({ check, subject }) => check === 'etcd/alarm-nospace' && subject.kind === 'member' && subject.id === id,
		);
	return votersOf({ ...facts, statuses, memberLists })
		.filter(({ member, state }) => states.includes(state) && hasRaised(member.id))
		.map(({ member }) => whoIs(member.id, { statuses, memberLists }));
}
