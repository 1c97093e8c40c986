import { currentMembers, isLeftover, isStarted, ofCluster, withoutStrangers } from './cluster.ts';
import { hasPeer, increasesOf, listsPeers, sampleValue, watchOf, type Watch } from './counters.ts';
import { isRaftStalled } from './stall.ts';
import type { Facts, Member, Reply, RequestFailure, Status } from '../../model/facts.ts';
import { quorumOf, sameUrl } from '../../model/members.ts';
import { answersOf, isAnswered, isOmitted, failedReplies, type FailedReply } from '../../model/reply.ts';

export interface Voter {
	readonly member: Member;
	/**
	 * `leaderless`: responds, but has no leader or waits for its disk, so it cannot vote. `down`: not reachable. `silent`: refused our request.
	 * `not-asked`: none of the endpoints belongs to it.
	 */
	readonly state: 'answered' | 'leaderless' | 'down' | 'silent' | 'not-asked';
}

type Asked = Pick<Facts, 'statuses' | 'memberLists'> & Partial<Pick<Facts, 'peerConnections' | 'metrics' | 'hosts'>>;

/** Every voter of the member list, and how it responded to the status request. */
export function votersOf(facts: Asked): Voter[] {
	const listed = currentMembers(facts);
	return (listed.length > 0 ? listed : storedMembers(facts))
		.filter(member => !member.isLearner && !isLeftover(member, facts))
		.map(member => ({ member, state: stateOf(member, facts) }));
}

/** If no member sends its list, the databases on the hosts have it. It counts only if they agree, and has several members. */
function storedMembers({ hosts = [] }: Asked): readonly Member[] {
	const [first = [], ...others] = hosts.flatMap(host => {
		const members = 'state' in host ? host.state.rancher?.members : undefined;
		return members ? [members] : [];
	});
	const idsOf = (members: readonly Member[]): string => members.map(({ id }) => id).join();
	return first.length > 1 && others.every(each => idsOf(each) === idsOf(first)) ? first : [];
}

function stateOf(member: Member, facts: Asked): Voter['state'] {
	if (!isStarted(member)) {
		return 'down';
	}
	const { statuses } = facts;
	const own = statuses.filter(reply => isOf(member, reply, statuses) && !isOmitted(reply));
	if (own.length === 0) {
		return unqueriedDown(facts).some(({ memberId }) => memberId === member.id) ? 'down' : 'not-asked';
	}
	if (answersOf(own).length > 0) {
		// A member that started its own cluster can keep its ID, but is not in this cluster.
		const answers = answersOf(withoutStrangers(own, facts));
		const isStalled = answersOf(facts.metrics ?? []).some(each => each.memberId === member.id && isRaftStalled(each));
		const isLed = !isStalled && answers.some(({ answer }) => answer.leaderId !== '0');
		return isLed ? 'answered' : answers.length > 0 ? 'leaderless' : 'down';
	}
	return own.every(isDown) ? 'down' : 'silent';
}

/** The peer URLs of members that were not queried, if neither this machine nor a queried member is connected to them. */
export function unqueriedDown({ statuses, peerConnections = [], metrics = [] }: Asked): FailedReply[] {
	const pages = answersOf(metrics).flatMap(({ answer: { first, second } }) => [second ?? first].filter(listsPeers));
	const isQueried = (id: string | undefined) => statuses.some(({ memberId }) => memberId === id);
	return failedReplies(peerConnections).filter(
		({ memberId = '' }) =>
			!isQueried(memberId) &&
			pages.length > 0 &&
			(!pages.some(samples => hasPeer(samples, memberId)) || isUnheard(memberId, metrics)) &&
			peerConnections.every(reply => reply.memberId !== memberId || isDown(reply)),
	);
}

/** Endpoints that do not respond, and belong to no member in the list. */
export function unlistedIn(facts: Pick<Facts, 'statuses' | 'memberLists'>): FailedReply[] {
	const { statuses } = facts;
	// Otherwise, the endpoint can be another address of a member that was not queried.
	const isAsked = currentMembers(facts).every(({ id }) => statuses.some(({ memberId }) => memberId === id));
	return isAsked ? failedReplies(statuses).filter(reply => isDown(reply) && reply.memberId === undefined) : [];
}

/** Several heartbeats, also with the longest interval that etcd recommends. Quorum default. */
const unheardSeconds = 3;

/**
 * A host that loses its power closes no connection, so its peers count it as active for a long time. But a member that lives
 * answers each heartbeat of the leader.
 */
function isUnheard(id: string, metrics: Facts['metrics']): boolean {
	const watches = answersOf(metrics).flatMap(reply => watchOf(reply) ?? []);
	const hasTraffic = (watch: Watch, direction: 'sent' | 'received'): boolean =>
		increasesOf(watch, `etcd_network_peer_${direction}_bytes_total`).some(
			({ labels }) => (labels['To'] ?? labels['From']) === id,
		);
	// Followers only keep their connections to each other alive, and count that as sent, but not as received.
	const ofLeader = watches.filter(({ first, second }) =>
		[first, second].every(page => sampleValue(page, 'etcd_server_is_leader') === 1),
	);
	const isAsked = ofLeader.some(watch => watch.seconds >= unheardSeconds && hasTraffic(watch, 'sent'));
	return isAsked && !watches.some(watch => hasTraffic(watch, 'received'));
}

/** Members can share a client URL by mistake, so another member can respond at it. */
function isOf(member: Member, reply: Reply<Status>, statuses: Facts['statuses']): boolean {
	const isOther = answersOf(ofCluster([reply], statuses)).some(({ answer }) => answer.memberId !== member.id);
	return !isOther && (reply.memberId === member.id || member.clientUrls.some(url => sameUrl(url, reply.endpoint)));
}

/** Whether the member is not reachable, as opposed to refusing the request. */
export function isDown(reply: Reply<unknown>): boolean {
	return !isAnswered(reply) && ['dns', 'tcp', 'deadline'].includes(reply.silence.stage);
}

/** etcd ends a waiting read in this way when a new leader was elected, which takes a quorum. */
export function isEndedByElection({ stage, message }: RequestFailure): boolean {
	return stage === 'etcd' && message.includes('leader changed');
}

/** Whether the host responds, and nothing listens on the port, in the words of Node.js, Go or a SOCKS proxy. */
export function isPortClosed({ silence }: FailedReply): boolean {
	return /ECONNREFUSED|(?:connect|connection|actively)\W*refused/i.test(silence.message);
}

/** Whether the network has no route to the host, which says nothing about the member. */
export function isOutOfReach({ silence }: FailedReply): boolean {
	return silence.stage === 'tcp' && /E(?:HOST|NET)UNREACH/.test(silence.message);
}

/** From a member's own host, a majority without a route looks the same whether it is down or works on its own. */
export function isCutOffFromMajority(
	failed: readonly FailedReply[],
	voters: readonly Voter[],
	hosts: Facts['hosts'] = [],
): boolean {
	const isFromMember = hosts.length === 1 && hosts.every(host => 'state' in host && !('isFollowUp' in host));
	return isFromMember && failed.filter(isOutOfReach).length >= quorumOf(voters.length || failed.length);
}

/** What the responses prove about quorum: at least `alive` and at most `possible` of `count` voters take part. */
export interface Attendance {
	readonly count: number;
	readonly quorum: number;
	readonly alive: number;
	readonly possible: number;
}

export function attendanceOf(voters: readonly Voter[]): Attendance {
	const having = (state: Voter['state']) => voters.filter(voter => voter.state === state).length;
	// If no voter has a leader, an election may be in progress.
	const isElection = having('answered') === 0;
	return {
		count: voters.length,
		quorum: quorumOf(voters.length),
		alive: having(isElection ? 'leaderless' : 'answered'),
		possible: voters.length - having('down') - (isElection ? 0 : having('leaderless')),
	};
}

/** The votes that a change of the cluster can rely on. */
export interface Tally {
	readonly voters: readonly Member[];
	/** The voters that respond and have the same leader. */
	readonly voting: readonly Member[];
}

/** A deposed leader, or a member that was forced into a new cluster, also has a leader, but not that of the others. */
export function tallyVotes(facts: Asked): Tally {
	const voters = votersOf(facts);
	const led = voters.filter(({ state }) => state === 'answered').map(({ member }) => member);
	const byLeader = Map.groupBy(
		led,
		({ id }) => answersOf(facts.statuses).find(({ answer }) => answer.memberId === id)?.answer.leaderId,
	);
	const [voting = []] = [...byLeader.values()].sort((a, b) => b.length - a.length);
	return { voters: voters.map(({ member }) => member), voting };
}

/** Negative without quorum. */
export function spareVotes({ voters, voting }: Tally): number {
	return voting.length - quorumOf(voters.length);
}

/** The member does not vote, but still counts for the size of the quorum. */
export function whileInterrupted({ voters, voting }: Tally, memberId: string): Tally {
	return { voters, voting: voting.filter(({ id }) => id !== memberId) };
}

export function afterRemoval(tally: Tally, memberId: string): Tally {
	return { ...whileInterrupted(tally, memberId), voters: tally.voters.filter(({ id }) => id !== memberId) };
}

export function afterPromotion({ voters, voting }: Tally, learner: Member): Tally {
	return { voters: [...voters, learner], voting: [...voting, learner] };
}
