import { formatBytes, GiB, MiB } from '../../base/bytes.ts';
import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf, labelOf } from '../../model/reply.ts';
import {
	increaseOf,
	increasesOf,
	lacksLeader,
	newestOf,
	samplesOf,
	sampleValue,
	totalOf,
	watchOf,
	type Watch,
} from './counters.ts';
import { handledRequests, withCode, withMethod } from './failed-requests.ts';
import { findCommonTtl, leasesKeptBy, readNewTtl } from './load/leases.ts';

/** One kind of load that clients put on a member. */
export interface Load {
	readonly kind: string;
	readonly watch: Watch;
	/** From 1, it is reported. A lower one can explain why the member is slow. Limits are Quorum defaults. */
	readonly level: number;
	/** What clients do, with the numbers: no capital letter, no full stop. */
	readonly because: string;
	readonly remedy: string;
	/** Set if the load is replicated, so that all members show it. */
	readonly isOfCluster?: true;
	/** A sound client can cause it, so it is a fault only if the member suffers from it. */
	readonly isVolume?: boolean;
	/** What fails or will fail soon. */
	readonly effect?: string | undefined;
}

type Measure = (watch: Watch, all: readonly Watch[]) => Omit<Load, 'kind' | 'watch'>;

const valueOf = ({ second }: Watch, name: string) => sampleValue(second, name) ?? 0;
const rateOf = (watch: Watch, name: string) => increaseOf(watch, name) / watch.seconds;
const ended = (watch: Watch, ...methods: string[]) => withMethod(increasesOf(watch, handledRequests), ...methods);
const served = (watch: Watch, ...methods: string[]) => totalOf(withCode(ended(watch, ...methods), 'OK'));
const sent = (watch: Watch, method: string) =>
	totalOf(withMethod(increasesOf(watch, 'grpc_server_msg_sent_total'), method));
const bytes = (count: number) => formatBytes(Math.round(count));
const windowOf = ({ seconds }: Watch) => formatDuration(seconds * 1000);

/** Calls in progress, at the first and the second sample. */
function openCalls({ first, second }: Watch, ...methods: string[]): [number, number] {
	const count = (samples: Watch['first']) =>
		totalOf(withMethod(samplesOf(samples, 'grpc_server_started_total'), ...methods)) -
		totalOf(withMethod(samplesOf(samples, handledRequests), ...methods));
	return [Math.max(0, count(first)), Math.max(0, count(second))];
}

/** Level of something that piles up: `most` of them, or a twentieth of that and `perSecond` more. */
function pileLevel(count: number, growth: number, most: number, perSecond: number): number {
	return Math.max(count / most, Math.min((20 * count) / most, growth / perSecond));
}

function withGrowth(text: string, perSecond: number): string {
	return perSecond >= 1 ? t('{0}, and {1} more per second', text, Math.round(perSecond)) : text;
}

const sentBytes = 'etcd_network_client_grpc_sent_bytes_total';
const putBytes = 'etcd_debugging_mvcc_total_put_size_in_bytes';
const databaseBytes = 'etcd_mvcc_db_total_size_in_bytes';
const events = 'etcd_debugging_mvcc_events_total';

/** etcd counts only the sum. Events have about the size of the writes, and a snapshot has messages of 32 KiB. */
function sentByKind(watch: Watch): { readonly events: number; readonly reads: number } {
	const all = increaseOf(watch, sentBytes);
	const eventBytes = increaseOf(watch, putBytes) / Math.max(1, increaseOf(watch, 'etcd_mvcc_put_total'));
	const ofEvents = Math.min(all, increaseOf(watch, events) * eventBytes);
	return { events: ofEvents, reads: Math.max(0, all - ofEvents - (sent(watch, 'Snapshot') * MiB) / 32) };
}

const measures: Readonly<Record<string, Measure>> = {
	reads(watch) {
		const [count, read] = [served(watch, 'Range', 'RangeStream', 'Txn'), sentByKind(watch).reads];
		// A client that starts reads everything once.
		const repeats = read / Math.max(1, valueOf(watch, databaseBytes));
		// Many small reads are `requests`.
		const sizeLevel = read / Math.max(1, count) / (MiB / 16);
		return {
			level:
				count === 0
					? 0
					: Math.min(
							sizeLevel,
							Math.max(Math.min(read / watch.seconds / (10 * MiB), repeats / 3), read / watch.seconds / (200 * MiB)),
						),
			because: t(
				'clients pull {0} per second in large range reads ({1} reads in {2})',
				bytes(read / watch.seconds),
				count,
				windowOf(watch),
			),
			remedy: t('Make this client read in pages with a limit, or watch the keys instead of listing them again.'),
			// etcd builds each response in memory.
			isVolume: valueOf(watch, 'process_resident_memory_bytes') < Math.max(GiB, 4 * valueOf(watch, databaseBytes)),
		};
	},
	events: watch => ({
		level: sentByKind(watch).events / watch.seconds / (50 * MiB),
		because: t(
			'{0} watchers receive {1} of events per second',
			valueOf(watch, 'etcd_debugging_mvcc_watcher_total'),
			bytes(sentByKind(watch).events / watch.seconds),
		),
		remedy: t('Make these clients watch fewer keys or share their watches, or write these keys less often.'),
		isVolume: true,
	}),
	writes(watch) {
		const rate = Math.min(rateOf(watch, putBytes), rateOf(watch, 'etcd_network_client_grpc_received_bytes_total'));
		const count = served(watch, 'Put', 'Txn');
		const quota = valueOf(watch, 'etcd_server_quota_backend_bytes');
		const secondsLeft = (quota - valueOf(watch, databaseBytes)) / rateOf(watch, databaseBytes);
		const isFilling = secondsLeft > 0 && secondsLeft < 3600;
		return {
			// Kubernetes keeps up to ten minutes of history.
			level: count === 0 ? 0 : rate / Math.max(MiB, (quota > 0 ? quota : 2 * GiB) / 600),
			because: t(
				'clients write {0} per second, in values of about {1}',
				bytes(rate),
				bytes(increaseOf(watch, putBytes) / Math.max(1, increaseOf(watch, 'etcd_mvcc_put_total'))),
			),
			remedy: t(
				'Make this client write less often, or keep large values outside of etcd. Each write uses space until the next compaction.',
			),
			isVolume: !isFilling,
			effect: isFilling
				? t('At this rate, the space quota is reached in {0}', formatDuration(secondsLeft * 1000))
				: undefined,
		};
	},
	requests(watch) {
		const byMethod = [...Map.groupBy(increasesOf(watch, handledRequests), ({ labels }) => labels['grpc_method'] ?? '')];
		const [[method, samples] = ['', []]] = byMethod.sort(([, a], [, b]) => totalOf(b) - totalOf(a));
		const rate = totalOf(samples) / watch.seconds;
		return {
			level: rate / 10_000,
			because: t('clients send {0} {1} requests per second', Math.round(rate), method),
			remedy: t('Make this client send fewer requests: it can watch instead of polling, and pause before it retries.'),
			isVolume: true,
		};
	},
	signIns(watch) {
		const count = totalOf(
			ended(watch, 'Authenticate').filter(({ labels }) => labels['grpc_code'] !== 'FailedPrecondition'),
		);
		const cores = rateOf(watch, 'process_cpu_seconds_total');
		// With little CPU, few sign-ins finish, and the others wait. Those that wait for the disk are pending proposals.
		const waiting = Math.min(...openCalls(watch, 'Authenticate')) - valueOf(watch, 'etcd_server_proposals_pending');
		const isQueued = count >= 5 && waiting >= 3 && cores >= 0.05;
		// Each one computes a bcrypt hash, which takes about 0.1 s at the default cost.
		const level = Math.min(count / 10, count / watch.seconds / 3, cores / 0.2);
		return {
			level: isQueued ? Math.max(1, level) : level,
			because:
				isQueued && level < 1
					? t(
							'clients sign in faster than etcd can hash their passwords ({0} sign-ins in {1}, and {2} wait)',
							count,
							windowOf(watch),
							waiting,
						)
					: t(
							'clients sign in {0} times per second, and etcd uses {1} CPU cores, as each Authenticate hashes a password',
							Math.round(count / watch.seconds),
							cores.toFixed(1),
						),
			remedy: t('Make this client keep its connection and token instead of signing in for each request.'),
		};
	},
	leases(watch, all) {
		const [granted, revoked] = ['etcd_debugging_lease_granted_total', 'etcd_debugging_lease_revoked_total'];
		const count = valueOf(watch, granted) - valueOf(watch, revoked);
		const growth = rateOf(watch, granted) - rateOf(watch, revoked);
		const [ttl, added] = [findCommonTtl(watch), growth * readNewTtl(watch)];
		const renewals = all.reduce((sum, each) => sum + sent(each, 'LeaseKeepAlive') / each.seconds, 0);
		const expected = Math.max(count, added);
		return {
			level:
				leasesKeptBy(renewals, watch) > count / 6
					? 0
					: Math.min(expected / 10_000, pileLevel(count, growth, 10_000, 10)),
			because: withGrowth(
				ttl === undefined
					? t('clients hold {0} leases that they do not revoke', count)
					: t(
							'clients hold {0} leases with a TTL of about {1} that they do not revoke',
							count,
							formatDuration(ttl * 1000),
						),
				growth,
			),
			remedy: t(
				'Make this client reuse one lease, or revoke those that it no longer needs. The others end after their TTL. Revoking a lease deletes its keys.',
			),
			// They leak if the new ones alone will reach the limit before they expire.
			isVolume: added < 10_000,
			isOfCluster: true,
		};
	},
	expiries(watch) {
		const rate = rateOf(watch, 'etcd_debugging_server_lease_expired_total');
		return {
			// etcd revokes at most 1,000 per second.
			level: rate / 500,
			because: t('{0} leases expire per second', Math.round(rate)),
			remedy: t('Make this client attach its keys to a shared lease, and renew it within the TTL.'),
			isVolume: true,
			isOfCluster: true,
		};
	},
	streams(watch) {
		const [before, count] = openCalls(watch, 'Watch', 'LeaseKeepAlive');
		const growth = (count - before) / watch.seconds;
		return {
			level: pileLevel(count, growth, 20_000, 20),
			because: withGrowth(t('clients keep {0} watch and keep-alive streams open', count), growth),
			remedy: t('Make this client close its streams, or use one stream for all its watches.'),
		};
	},
	watchRestarts(watch) {
		const count = totalOf(ended(watch, 'Watch'));
		const [open, delivered] = [Math.max(...openCalls(watch, 'Watch')), increaseOf(watch, events)];
		// A client that restarts closes each stream once. A watch that etcd cancels gets two responses without events.
		const isLoop = open <= count / 2;
		const isFruitless = delivered < count / 2 || sent(watch, 'Watch') - delivered >= 1.8 * count;
		return {
			level: isLoop && isFruitless && count >= Math.max(10, watch.seconds) ? Math.max(1, count / watch.seconds / 2) : 0,
			because: t(
				'a client restarts its watch in a loop ({0} times in {1}), as after etcd cancels it for a compacted revision or a missing permission',
				count,
				windowOf(watch),
			),
			remedy: t(
				'Read the reason in the log of this client. After a compaction, it must read the keys again and watch from the current revision: restart it. If it is denied, give it a valid user with read permission.',
			),
			effect: t('Watches end without events'),
		};
	},
	connections(watch) {
		const [count, limit] = [valueOf(watch, 'process_open_fds'), valueOf(watch, 'process_max_fds')];
		const growth = rateOf(watch, 'process_open_fds');
		// A member needs up to about 100 for itself and its peers.
		const ofLimit = limit > 0 && count > 200 ? count / limit / 0.8 : 0;
		return {
			level: count > 200 ? Math.max(ofLimit, pileLevel(count, growth, 10_000, 10)) : 0,
			because: withGrowth(
				t('connections of clients pile up: etcd uses {0} of its {1} file descriptors', count, limit),
				growth,
			),
			remedy: t('Make this client reuse one connection, and close those that it no longer needs.'),
		};
	},
	locks(watch) {
		const count = Math.min(...openCalls(watch, 'Lock'));
		const granted = served(watch, 'Lock');
		return {
			level: count / (granted === 0 ? 20 : 200),
			because: t(
				'{0} {0|client|clients} {0|waits|wait} for a lock, and {1} got one in {2}',
				count,
				granted,
				windowOf(watch),
			),
			remedy: t(
				'Find the client that holds the lock: its key is the oldest one under the name of the lock. Make it unlock, or stop it so that its lease expires.',
			),
		};
	},
	maintenance(watch) {
		const [snapshots, defragmentations] = [totalOf(ended(watch, 'Snapshot')), served(watch, 'Defragment')];
		const count = Math.max(snapshots + openCalls(watch, 'Snapshot')[1], defragmentations);
		return {
			level: count < 3 ? 0 : count / Math.max(3, watch.seconds / 10),
			because:
				defragmentations === count
					? t('a client defragments the database {0} {0|time|times} in {1}', count, windowOf(watch))
					: t('clients pull {0} {0|snapshot|snapshots} in {1}', count, windowOf(watch)),
			remedy: t('Correct the schedule of this job, and start a run only after the one before has ended.'),
		};
	},
};

/** The loads of all members, the heaviest first. A single sample shows only what has piled up. */
export function loadsOf(metrics: Facts['metrics']): Load[] {
	const watches = answersOf(metrics).map(
		reply => watchOf(reply) ?? { reply, first: newestOf(reply), second: newestOf(reply), seconds: 1 },
	);
	const loads = Object.entries(measures).flatMap(([kind, measure]) => {
		// Without a window, it is not known whether leases are renewed and locks are granted.
		const measured = ['leases', 'locks'].includes(kind)
			? watches.filter(({ first, second }) => first !== second)
			: watches;
		const all = measured.flatMap((watch): Load[] => {
			const load = measure(watch, watches);
			return load.level > 0 && !(retries.includes(kind) && lacksLeader(watch)) ? [{ ...load, kind, watch }] : [];
		});
		return all[0]?.isOfCluster ? all.toSorted(byLevel).slice(0, 1) : all;
	});
	return loads.sort(byLevel);
}

/** A member without a leader ends watches and refuses requests, so sound clients repeat them. */
const retries = ['watchRestarts', 'requests', 'signIns'];

function byLevel(a: Load, b: Load): number {
	return b.level - a.level;
}

export function loadMessage({ watch, because, isOfCluster }: Load): string {
	return isOfCluster ? t('In this cluster, {0}.', because) : t('{0}: {1}.', labelOf(watch.reply), because);
}
