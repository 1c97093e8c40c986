import { appendTrends } from '../../src/app/live/trends.ts';
import type { Sample } from '../../src/model/facts.ts';
import { identify } from '../../src/model/members.ts';
import type { Trends } from '../../src/model/trends.ts';
import { each, except, ids, memberListOf, metricsOf, now, silent, statusOf } from './facts.ts';

export const fsync = 'etcd_disk_wal_fsync_duration_seconds';
export const roundTrip = 'etcd_network_peer_round_trip_time_seconds';

/** A histogram with `fast` samples of up to 2 ms, and `slow` ones between 64 ms and 128 ms. */
export function histogram(family: string, fast: number, slow: number): Sample[] {
	const buckets = { '0.002': fast, '0.064': fast, '0.128': fast + slow, '+Inf': fast + slow };
	return Object.entries(buckets).map(([le, value]) => ({ name: `${family}_bucket`, labels: { le }, value }));
}

/**
 * Made-up trends of three members, a step every 10 s from `now`. The leader m0 does not respond from step 20 to 25, and m1 takes
 * over. The cluster is hidden from step 40 to 49. The disk of m2 is slow from step 30.
 */
export function makeTrends(steps: number, hasMetrics = true): Trends | undefined {
	let trends: Trends | undefined;
	for (let step = 0; step < steps; step += step === 39 ? 11 : 1) {
		const isDown = step >= 20 && step <= 25;
		const leaderId = ids[step < 20 ? 0 : 1] ?? '';
		const sizes = (index: number) => ({
			dbSizeBytes: (20 + index * 4 + step / 4) * 1024 ** 2,
			dbSizeInUseBytes: (10 + index + (step % 30) / 4) * 1024 ** 2,
		});
		const read = (index: number) => [
			...histogram(fsync, step * 100, index === 2 ? Math.max(0, step - 30) * 10 : 0),
			...histogram(roundTrip, step * 4, 0),
		];
		const [statuses, metrics] = [
			each(index => statusOf(index, { leaderId, ...sizes(index) })),
			each(index => metricsOf(read(index), undefined, index)),
		];
		const facts = identify({
			memberLists: each(() => memberListOf()),
			statuses: isDown ? except(statuses, 0, silent(0)) : statuses,
			metrics: metrics.map((reply, index) => (!hasMetrics || (isDown && index === 0) ? silent(index) : reply)),
		});
		trends = appendTrends(trends, { fresh: { facts, gaps: {} }, at: now + step * 10_000 });
	}
	return trends;
}
