import type { Facts, MetricsWindow } from '../../model/facts.ts';
import { failedReplies, type Answered } from '../../model/reply.ts';
import { increaseOf, increasesOf, sampleValue, samplesOf, watchOf, type Watch } from './counters.ts';

/** A member that is cut off from its peers gives up its leader after at most twice the default election timeout. */
const shortestSeconds = 2;

/**
 * Whether raft has waited for the WAL during the whole window. The histogram has only the syncs that have finished. Raft
 * sends its messages and counts down to an election in the loop that syncs, so such a member keeps its leader, and sends
 * its peers nothing but the heartbeats of the connections.
 */
export function isRaftStalled(reply: Answered<MetricsWindow>): boolean {
	const watch = withoutSync(reply);
	if (!watch) {
		return false;
	}
	const sent = increasesOf(watch, 'etcd_network_peer_sent_bytes_total');
	// Measured: 40 bytes for each peer every 1.7 s, and 60 in etcd 3.4.
	return sent.length > 0 && sent.every(({ value }) => value <= 80 + 40 * watch.seconds);
}

type Asked = Pick<Facts, 'alarms' | 'serializableReads'>;

/** Also for a member without peers, whose writes wait for nothing but its disk and its database. */
export function isWalStalled(reply: Answered<MetricsWindow>, { alarms, serializableReads }: Asked): boolean {
	const watch = withoutSync(reply);
	if (!watch || samplesOf(watch.second, 'etcd_network_peer_sent_bytes_total').length > 0) {
		return isRaftStalled(reply);
	}
	const hasFailed = (replies: Asked[keyof Asked]) =>
		failedReplies<unknown>(replies).some(
			({ endpoint, silence }) =>
				endpoint === reply.endpoint && silence.cause === undefined && ['deadline', 'etcd'].includes(silence.stage),
		);
	const values = (name: string) => [watch.first, watch.second].map(samples => sampleValue(samples, name));
	const isDatabaseFree = !hasFailed(serializableReads) || values('etcd_disk_defrag_inflight').every(each => each === 0);
	// The request for the alarms is written to the WAL.
	const isWaiting = hasFailed(alarms) || values('etcd_server_proposals_pending').every((each = 0) => each > 0);
	return isDatabaseFree && isWaiting && increaseOf(watch, 'etcd_server_proposals_applied_total') === 0;
}

/** The samples of a member that had the same leader throughout and finished no WAL fsync. */
function withoutSync(reply: Answered<MetricsWindow>): Watch | undefined {
	const watch = watchOf(reply);
	const count = 'etcd_disk_wal_fsync_duration_seconds_count';
	const isStill =
		watch !== undefined &&
		watch.seconds >= shortestSeconds &&
		sampleValue(watch.second, count) !== undefined &&
		[count, 'etcd_server_leader_changes_seen_total'].every(name => increaseOf(watch, name) === 0) &&
		[watch.first, watch.second].every(samples => sampleValue(samples, 'etcd_server_has_leader') === 1);
	return isStill ? watch : undefined;
}
