import { readActive, type MemberView } from './member-view.ts';

/** A member opens two streams to each peer, and the peer sends a heartbeat on each one every 5/3 s. */
const heartbeatsPerSecond = 0.6;

/** With fewer heartbeats in the window, a missing stream looks like chance. */
const minHeartbeats = 3;

/** The least and the most bytes that the heartbeats from one peer, or to one, have in the window. */
function findHeartbeatBytes({ watch, status }: MemberView): { min: number; max: number; step: number } | undefined {
	if (!watch || !status) {
		return undefined;
	}
	// Measured with etcd 3.4 to 3.7.
	const step = /^3\.[0-5]\./.test(status.version) ? 30 : status.version.startsWith('3.6.') ? 20 : 2;
	const count = Math.floor(watch.seconds * heartbeatsPerSecond);
	return { min: 2 * step * count, max: 2 * step * (count + 1), step };
}

/** Whether a member has sent this peer the heartbeats of its streams, and no raft message. */
export function sendsOnlyHeartbeats(view: MemberView, peerId: string): boolean {
	const bytes = findHeartbeatBytes(view);
	const sent = view.sentBytes.get(peerId) ?? 0;
	// The time between two samples is a little longer than the window.
	return bytes !== undefined && sent > 0 && sent <= bytes.max + 2 * bytes.step && sent % bytes.step === 0;
}

/**
 * From how many of the peers that it lists as active a member gets no heartbeats; undefined if the window does not show
 * that. Two followers send each other nothing else, and etcd does not count heartbeats by their sender.
 */
export function countSilentStreams(view: MemberView, all: readonly MemberView[]): number | undefined {
	const bytes = findHeartbeatBytes(view);
	const peers = all.filter(other => other !== view && readActive(view, other.member.id) !== false);
	// Its own heartbeats show whether they have the usual size and interval.
	const isUsual = bytes && peers.every(({ member }) => (view.sentBytes.get(member.id) ?? 0) >= bytes.min);
	if (!bytes || !isUsual || bytes.min < 2 * bytes.step * minHeartbeats) {
		return undefined;
	}
	const received = view.receivedBytes.get('0') ?? 0;
	if (received >= peers.length * bytes.min && received > (peers.length - 1) * bytes.max) {
		return 0;
	}
	const silent = peers.length - Math.round(received / bytes.min);
	return silent > 0 ? silent : undefined;
}

/**
 * What the two probers of a member report about the peer port of another. Each records a result every 30 s, and every 5 s
 * from the first one that has failed. So `quiet` also holds in the first 35 s of a fault.
 */
export function readProbes({ watch, probeResults }: MemberView, peerId: string): 'fails' | 'quiet' | 'unknown' {
	const count = probeResults.get(peerId) ?? 0;
	const seconds = watch?.seconds ?? 0;
	if (count >= Math.max(4, 2 * Math.floor(seconds / 5))) {
		return 'fails';
	}
	const hasProbers = watch?.second.some(({ name }) => name === 'etcd_network_peer_round_trip_time_seconds_count');
	return hasProbers && seconds >= 10 && count <= 2 * Math.ceil(seconds / 30) ? 'quiet' : 'unknown';
}
