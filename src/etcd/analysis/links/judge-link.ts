import { increaseOf } from '../counters.ts';
import { readActive, type MemberView } from './member-view.ts';
import { countSilentStreams, readProbes, sendsOnlyHeartbeats } from './streams.ts';

/** `failing`: messages arrive, but the connection breaks or carries too little. */
export type LinkState = 'heard' | 'not-heard' | 'failing' | 'unknown';

/** What shows that a link is broken. */
export type LinkSign =
	/** The receiver has no connection to the sender. */
	| { readonly kind: 'inactive' }
	/** The sender has raft messages or heartbeats for the receiver, and none arrives. */
	| { readonly kind: 'nothing-arrives' }
	/** The receiver asks for votes or has no leader, although the sender is the leader. */
	| { readonly kind: 'no-leader' }
	| { readonly kind: 'host-test' }
	| { readonly kind: 'breaks'; readonly disconnects: number; readonly sendFailures: number }
	| { readonly kind: 'too-little'; readonly bytesPerSecond: number; readonly neededPerSecond: number };

export interface Judgment {
	readonly state: LinkState;
	readonly sign?: LinkSign;
}

/** A candidate asks for votes at least this often, with the default election timeout. */
const campaignSeconds = 2;

/** One failure is normal when a connection is opened again. */
const minFailures = 2;

/** Three requests for a vote. A member that starts can send one before it hears its leader. */
const campaignBytes = 80;

/** More than the statuses of two members differ by chance, at a low rate of writes. */
const minLagEntries = 10;

/** Whether the messages of one member reach another, by the counters of both. */
export function judgeLink(from: MemberView, to: MemberView, all: readonly MemberView[]): Judgment {
	const hasArrived = to.receivedBytes.has(from.member.id);
	if (from.hasChangedLife || to.hasChangedLife || from.isStalled || to.isStalled) {
		return { state: hasArrived ? 'heard' : 'unknown' };
	}
	const silence = hasArrived ? undefined : findSilence(from, to, all);
	const isSettled = !from.isNew && !to.isNew;
	if (silence && (isSettled || to.watch)) {
		return { state: 'not-heard', sign: silence };
	}
	const failure = isSettled && from.status && to.status && (findBreaks(from, to, all) ?? findShortage(from, to, all));
	if (failure) {
		return { state: 'failing', sign: failure };
	}
	const hasStream = readActive(to, from.member.id) === true && countSilentStreams(to, all) === 0;
	return { state: hasArrived || hasStream ? 'heard' : 'unknown' };
}

function findSilence(from: MemberView, to: MemberView, all: readonly MemberView[]): LinkSign | undefined {
	const { id } = from.member;
	// Without a status, only a window in which nothing changes shows that the sender does not just start or end.
	const isLasting = from.status !== undefined || (to.watch !== undefined && !to.disconnects.has(id));
	if (readActive(to, id) === false && isLasting) {
		return { kind: 'inactive' };
	}
	if (!to.watch || !to.countsBytes) {
		const lacksLeader = to.status ? to.role === 'candidate' : isCampaigning(to, from, all);
		return from.role === 'leader' && lacksLeader ? { kind: 'no-leader' } : undefined;
	}
	const silentStreams = countSilentStreams(to, all);
	const hasNoStream = !to.receivedBytes.has('0') && from.sentBytes.has(to.member.id);
	const isStreamDown = (silentStreams ?? 0) > 0 && (hasNoStream || readProbes(to, id) === 'fails');
	const isLost = silentStreams !== 0 && to.watch.seconds >= campaignSeconds && sendsRaftMessages(from, to);
	return isLasting && (isStreamDown || isLost) ? { kind: 'nothing-arrives' } : undefined;
}

/** A leader sends to all, a candidate to all voters, and a follower only to its leader. */
function sendsRaftMessages(from: MemberView, to: MemberView): boolean {
	if (sendsOnlyHeartbeats(from, to.member.id)) {
		return false;
	}
	switch (from.role) {
		case 'leader':
			return true;
		case 'candidate':
			return !from.member.isLearner && !to.member.isLearner;
		case 'follower':
			return to.role === 'leader' && from.status?.leaderId === to.member.id;
		case undefined:
			return false;
	}
}

/** For a member that does not respond: it sends to the followers, too, and the leader gets few responses from it. */
function isCampaigning({ member: { id } }: MemberView, leader: MemberView, all: readonly MemberView[]): boolean {
	const followers = all.filter(({ role }) => role === 'follower');
	const countBytes = (view: MemberView, peerId: string) => view.receivedBytes.get(peerId) ?? 0;
	return followers.some(
		follower =>
			countBytes(follower, id) >= campaignBytes &&
			!follower.disconnects.has(id) &&
			4 * countBytes(leader, id) < countBytes(leader, follower.member.id),
	);
}

/** Sends also fail if a queue is full under load, and for a moment when a connection is opened again. */
function findBreaks(from: MemberView, to: MemberView, all: readonly MemberView[]): LinkSign | undefined {
	const sendFailures = from.sendFailures.get(to.member.id) ?? 0;
	const disconnects = Math.max(from.disconnects.get(to.member.id) ?? 0, to.disconnects.get(from.member.id) ?? 0);
	const wasDown = readActive(from, to.member.id) !== true || (disconnects > 0 && countSilentStreams(to, all) !== 0);
	const isRepeated = disconnects >= minFailures || (sendFailures >= minFailures && wasDown);
	return isRepeated ? { kind: 'breaks', disconnects, sendFailures } : undefined;
}

/** A follower that does not wait for its disk, but gets and applies less than half of what another one does. */
function findShortage(from: MemberView, to: MemberView, all: readonly MemberView[]): LinkSign | undefined {
	const { watch } = to;
	if (from.role !== 'leader' || !from.watch || !watch || !to.receivedBytes.has(from.member.id)) {
		return undefined;
	}
	const received = to.receivedBytes.get(from.member.id) ?? 0;
	const needed = Math.max(0, ...all.map(other => other.receivedBytes.get(from.member.id) ?? 0));
	const [own, ofLeader] = [watch, from.watch].map(each => increaseOf(each, 'etcd_server_proposals_committed_total'));
	const diskSeconds = ['etcd_disk_wal_fsync_duration_seconds_sum', 'etcd_disk_backend_commit_duration_seconds_sum']
		.map(name => increaseOf(watch, name))
		.reduce((sum, seconds) => sum + seconds);
	// A burst of writes at the end of the window is in only one of the two samples.
	const wasBehind = (from.status?.raftIndex ?? 0) - (to.status?.raftIndex ?? 0) >= minLagEntries;
	return wasBehind && 2 * received < needed && 2 * (own ?? 0) < (ofLeader ?? 0) && diskSeconds < watch.seconds / 5
		? { kind: 'too-little', bytesPerSecond: received / watch.seconds, neededPerSecond: needed / watch.seconds }
		: undefined;
}
