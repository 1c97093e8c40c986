import type { Facts, Member, MetricsWindow, Status } from '../../../model/facts.ts';
import { clusterIdOf } from '../../../model/members.ts';
import { answersOf, failedReplies, type Answered } from '../../../model/reply.ts';
import { currentMembers, isLeftover, isStarted, withoutStrangers } from '../cluster.ts';
import {
	hasPeer,
	increaseOf,
	increasesOf,
	listsPeers,
	newestOf,
	sampleValue,
	uptimeMs,
	watchOf,
	type Watch,
} from '../counters.ts';
import { historyFacts, readHistories, type MemberHistory } from '../history/member-history.ts';
import { hasPaused } from '../pauses.ts';
import { isPortClosed } from '../quorum.ts';
import { isRaftStalled } from '../stall.ts';

/** The facts that links are read from, for `uses`. Each is optional. */
export const linkFacts = [...historyFacts, 'peerConnections', 'pauses'] as const;

export type LinkFacts = Partial<Pick<Facts, (typeof linkFacts)[number] | 'hosts' | 'pods' | 'logs'>>;

/** What one member reports about itself and its peers. Counters are their increases in the window, by peer ID. */
export interface MemberView {
	readonly member: Member;
	readonly status: Status | undefined;
	readonly page: Answered<MetricsWindow> | undefined;
	readonly watch: Watch | undefined;
	/** Undefined if it changed in the window, or is not known. A candidate has no leader. */
	readonly role: 'leader' | 'follower' | 'candidate' | undefined;
	/** It has ended in the window or before, which also breaks connections. */
	readonly hasChangedLife: boolean;
	/** It is in a cluster of its own, so it exchanges no messages with these members, however good the network is. */
	readonly hasLeft: boolean;
	/** It started so shortly before the window that its peers may have connected only in it. */
	readonly isNew: boolean;
	/** Its process pauses or waits for its disk, so it can be silent over a sound connection. */
	readonly isStalled: boolean;
	readonly isPeerPortUp: boolean;
	/** The IDs of the peers from which its connections get no response, by its log. */
	readonly silentInLog: readonly string[];
	/** False if its metrics lack the bytes of peers, as a filtered page can. */
	readonly countsBytes: boolean;
	/** Raft messages. The heartbeats of all connections count under the ID 0. */
	readonly receivedBytes: ReadonlyMap<string, number>;
	/** Raft messages and the heartbeats of the connections. */
	readonly sentBytes: ReadonlyMap<string, number>;
	readonly sendFailures: ReadonlyMap<string, number>;
	readonly disconnects: ReadonlyMap<string, number>;
	readonly probeResults: ReadonlyMap<string, number>;
}

/** The peers of a process connect to it within this time. */
const connectMs = 2000;

/** One view for each member of the list that has ever started. */
export function readMemberViews(facts: LinkFacts): MemberView[] {
	const about = { statuses: facts.statuses ?? [], memberLists: facts.memberLists ?? [] };
	const histories = readHistories(facts);
	return currentMembers(about)
		.filter(member => isStarted(member) && !isLeftover(member, about))
		.map(member =>
			readView(
				member,
				histories.find(each => each.member.memberId === member.id),
				facts,
			),
		);
}

function hasLeft({ id }: Member, about: Pick<Facts, 'statuses' | 'memberLists'>): boolean {
	const own = answersOf(about.statuses).filter(({ memberId }) => memberId === id);
	return own.length > 0 && withoutStrangers(own, about).length === 0;
}

function readView(member: Member, history: MemberHistory | undefined, facts: LinkFacts): MemberView {
	const { statuses = [], memberLists = [], metrics = [], peerConnections = [], now } = facts;
	const about = { statuses, memberLists };
	const isOwn = ({ memberId }: { readonly memberId?: string }) => memberId === member.id;
	const status = answersOf(withoutStrangers(statuses, about)).find(({ answer }) => isOwn(answer))?.answer;
	const page = answersOf(withoutStrangers(metrics, about)).find(isOwn);
	const watch = page && watchOf(page);
	const count = (name: string, label: string) =>
		new Map((watch ? increasesOf(watch, name) : []).map(({ labels, value }) => [labels[label] ?? '', value]));
	const isNew = page !== undefined && now !== undefined && (uptimeMs(newestOf(page), now) ?? Infinity) < connectMs;
	const isClosed = !status && failedReplies(statuses).filter(isOwn).some(isPortClosed);
	const hasEnded = isClosed || (history?.endsSeen ?? 0) > 0;
	const clusterId = clusterIdOf({ statuses });
	return {
		member,
		status,
		page,
		watch,
		role: decideRole(status, watch),
		hasChangedLife: hasEnded || (page?.answer.second !== undefined && !watch),
		hasLeft: hasLeft(member, about),
		isNew,
		isStalled: page !== undefined && (isRaftStalled(page) || hasPaused(page, facts)),
		isPeerPortUp: answersOf(peerConnections).some(peer => isOwn(peer) && peer.answer.clusterId === clusterId),
		silentInLog: listSilentInLog(member, facts),
		countsBytes:
			page !== undefined && newestOf(page).some(({ name }) => /^etcd_network_peer_\w+_bytes_total$/.test(name)),
		receivedBytes: count('etcd_network_peer_received_bytes_total', 'From'),
		sentBytes: count('etcd_network_peer_sent_bytes_total', 'To'),
		sendFailures: count('etcd_network_peer_sent_failures_total', 'To'),
		disconnects: count('etcd_network_disconnected_peers_total', 'Remote'),
		probeResults: count('etcd_network_peer_round_trip_time_seconds_count', 'To'),
	};
}

/** A log that ends this long before another one does not show the present. Quorum default. */
const recentLogMs = 120_000;

function listSilentInLog({ id }: Member, { logs = [] }: LinkFacts): string[] {
	const now = logs.reduce((newest, { last = 0 }) => Math.max(newest, last), 0);
	return logs
		.filter(({ memberId, ending, last = 0 }) => memberId === id && ending === undefined && now - last < recentLogMs)
		.flatMap(({ missedPeers = [] }) => missedPeers.filter(({ isSilent }) => isSilent).map(peer => peer.id));
}

function decideRole(status: Status | undefined, watch: Watch | undefined): MemberView['role'] {
	if (!status || (watch && increaseOf(watch, 'etcd_server_leader_changes_seen_total') > 0)) {
		return undefined;
	}
	const [first, last] = [watch?.first, watch?.second].map(samples =>
		sampleValue(samples ?? [], 'etcd_server_has_leader'),
	);
	if (status.leaderId === '0' || first === 0) {
		return 'candidate';
	}
	return last === 0 ? undefined : status.leaderId === status.memberId ? 'leader' : 'follower';
}

/** Whether a peer has received raft messages of this member in the window. */
export function isHeard(id: string, all: readonly MemberView[]): boolean {
	return all.some(({ receivedBytes }) => receivedBytes.has(id));
}

/** Whether each sample of a member lists the peer as active, or none does. Undefined otherwise. */
export function readActive({ page }: MemberView, peerId: string): boolean | undefined {
	if (!page || !listsPeers(page.answer.first)) {
		return undefined;
	}
	const [first, last] = [page.answer.first, newestOf(page)].map(samples => hasPeer(samples, peerId));
	return first === last ? first : undefined;
}
