import { atOnce } from '../base/at-once.ts';
import type { Report } from '../engine/diagnose.ts';
import { latenciesOf } from '../etcd/analysis/latency.ts';
import type { Facts } from '../model/facts.ts';
import { clusterIdOf } from '../model/members.ts';
import { answersOf } from '../model/reply.ts';
import type { KeptRun } from './run-format.ts';

export type { KeptRun, Measured } from './run-format.ts';

export function keptRunOf(report: Report, facts: Partial<Facts>): KeptRun {
	const statuses = answersOf(facts.statuses ?? []);
	const newest = Math.max(...statuses.map(({ answer }) => answer.raftAppliedIndex));
	const fsyncs = latencies(facts, 'etcd_disk_wal_fsync_duration_seconds');
	const commits = latencies(facts, 'etcd_disk_backend_commit_duration_seconds');
	const measured = statuses.map(({ endpoint, answer }) => {
		const [walFsyncMs, backendCommitMs] = [fsyncs.get(endpoint), commits.get(endpoint)];
		return {
			memberId: answer.memberId,
			revision: answer.revision,
			raftLag: newest - answer.raftAppliedIndex,
			...(walFsyncMs !== undefined && { walFsyncMs }),
			...(backendCommitMs !== undefined && { backendCommitMs }),
		};
	});
	return { report, measured };
}

function latencies({ metrics = [], now = 0 }: Partial<Facts>, family: string): Map<string, number> {
	const found = atOnce(latenciesOf({ metrics, now }, family, () => ''));
	return new Map(found.map(({ reply, p99 }) => [reply.endpoint, p99.estimate * 1000]));
}

/**
 * Whether a run is of the cluster with these facts. A cluster that is rebuilt at the same address has the same ID, and often
 * the same member IDs, but its revisions start again.
 */
export function isRunOfCluster({ report, measured }: KeptRun, { statuses }: Pick<Facts, 'statuses'>): boolean {
	const known = new Set(report.members.map(({ id }) => id));
	const revisions = new Map(measured.map(({ memberId, revision }) => [memberId, revision]));
	const members = answersOf(statuses).map(({ answer }) => answer);
	return (
		report.cluster.id === clusterIdOf({ statuses }) &&
		members.some(({ memberId }) => known.has(memberId)) &&
		members.every(({ memberId, revision }) => revision >= (revisions.get(memberId) ?? 0))
	);
}
