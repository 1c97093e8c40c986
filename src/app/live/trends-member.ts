import { sampleValue } from '../../etcd/analysis/counters.ts';
import { differenceOf, histogramsOf, mergedOf, quantileOf } from '../../etcd/analysis/histogram.ts';
import type { Sample, Status } from '../../model/facts.ts';
import { figures, type Baseline, type Figure, type MemberTrend } from '../../model/trends.ts';
import { appendPoint } from './trends-line.ts';

/** After a longer time without a point, nobody was looking, as when the cluster was hidden. */
const maxPauseMs = 20_000;

/** `minIntervalMs`: the shortest interval for a value. etcd measures the round trip to each peer only every 30 s. */
const latencies = [
	{ figure: 'fsyncP99', family: 'etcd_disk_wal_fsync_duration_seconds', quantile: 0.99, minIntervalMs: 1000 },
	{
		figure: 'peerRoundTrip',
		family: 'etcd_network_peer_round_trip_time_seconds',
		quantile: 0.5,
		minIntervalMs: 30_000,
	},
] as const;

export function appendStatus(member: MemberTrend, at: number, status: Status): MemberTrend {
	return appendValues(markPause(member, at), at, {
		size: status.dbSizeBytes,
		sizeInUse: status.dbSizeInUseBytes,
		leader: Number(status.leaderId === status.memberId),
	});
}

/** Metrics also have the sizes and the leader, for a member whose status cannot be read. */
export function appendMetrics(earlier: MemberTrend, at: number, samples: readonly Sample[]): MemberTrend {
	let member = appendValues(markPause(earlier, at), at, {
		size: sampleValue(samples, 'etcd_mvcc_db_total_size_in_bytes') ?? null,
		sizeInUse: sampleValue(samples, 'etcd_mvcc_db_total_size_in_use_in_bytes') ?? null,
		leader: sampleValue(samples, 'etcd_server_is_leader') ?? null,
	});
	const startedAt = sampleValue(samples, 'process_start_time_seconds');
	for (const { figure, family, quantile, minIntervalMs } of latencies) {
		const before = member.baselines[figure];
		const intervalMs = at - (before?.at ?? -Infinity);
		if (intervalMs >= minIntervalMs) {
			const now = { at, startedAt, buckets: mergedOf(histogramsOf(samples, family))?.buckets ?? [] };
			const value = before && intervalMs <= minIntervalMs + maxPauseMs ? measure(before, now, quantile) : null;
			member = { ...appendValues(member, at, { [figure]: value }), baselines: { ...member.baselines, [figure]: now } };
		}
	}
	return member;
}

/** In milliseconds; `null` after a restart, and for an interval without samples. */
function measure(before: Baseline, now: Baseline, quantile: number): number | null {
	const added = differenceOf({ labels: {}, buckets: before.buckets }, { labels: {}, buckets: now.buckets });
	const found = added && before.startedAt === now.startedAt ? quantileOf(added, quantile) : undefined;
	return found ? found.estimate * 1000 : null;
}

/** Interrupts all lines of a member that did not respond. No later interval includes this time. */
export function appendGap(member: MemberTrend, at: number): MemberTrend {
	const gaps = Object.fromEntries(figures.map(figure => [figure, null]));
	return at > findLastTime(member) ? { ...appendValues(member, at, gaps), baselines: {} } : member;
}

/** Interrupts the latencies of a member whose metrics could not be read. */
export function appendMetricsGap(member: MemberTrend, at: number): MemberTrend {
	return appendValues(member, at, Object.fromEntries(latencies.map(({ figure }) => [figure, null])));
}

/** Interrupts all lines at their last point if that was too long ago. */
export function markPause(member: MemberTrend, at: number): MemberTrend {
	const lastAt = findLastTime(member);
	return at - lastAt > maxPauseMs ? appendGap(member, lastAt + 1) : member;
}

/** Each response has a size. */
function findLastTime({ lines }: MemberTrend): number {
	return lines.size.at(-1)?.at ?? Infinity;
}

function appendValues(member: MemberTrend, at: number, values: Partial<Record<Figure, number | null>>): MemberTrend {
	const lines = { ...member.lines };
	for (const figure of figures) {
		const value = values[figure];
		lines[figure] = value === undefined ? lines[figure] : appendPoint(lines[figure], at, value);
	}
	return { ...member, lines };
}
