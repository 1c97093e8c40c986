import { hostOf } from '../../../base/hosts.ts';
import type { Facts, From, Member, PeerConnection, Reply } from '../../../model/facts.ts';
import { knownMembers, quorumOf, sameUrl, toPeerAddress } from '../../../model/members.ts';
import { answersOf, failedReplies, type Answered, type FailedReply } from '../../../model/reply.ts';
import { isDown, isPortClosed } from '../quorum.ts';

type Port = Reply<PeerConnection>;
type WaitingFacts = Pick<Facts, 'statuses' | 'peerConnections'> & Partial<Pick<Facts, 'memberLists' | 'versions'>>;

/** What the peer ports show to be the reason. `ports` are those that are wrong. */
export type WaitReason =
	| { readonly kind: 'no-tls' | 'only-tls' | 'other-program' | 'not-listening'; readonly ports: readonly Port[] }
	| { readonly kind: 'tokens' | 'lists' | 'data'; readonly ports: readonly Answered<PeerConnection>[] }
	| { readonly kind: 'absent'; readonly absent: readonly FailedReply[] }
	/** `isMoved`: they respond here, and nothing does at the addresses in their list, which can also be a private network. */
	| { readonly kind: 'unreached'; readonly isMoved: boolean };

/** Members that accept the connections of clients and do not respond, as etcd does until it first has quorum. */
export interface Waiting {
	readonly waiting: readonly FailedReply[];
	/** The members in all lists that are known. */
	readonly listed: readonly Member[];
	/** No member has ever served clients. It can still have the data of a snapshot. */
	readonly isNew: boolean;
	readonly reason: WaitReason;
}

/** Undefined if a member serves clients, or if the peer ports say nothing. A frozen process responds at no port. */
export function findWaiting(facts: WaitingFacts): Waiting | undefined {
	const { statuses, peerConnections: ports, memberLists = [], versions = [] } = facts;
	const waiting = failedReplies(statuses).filter(({ silence }) => silence.stage === 'deadline' && !silence.cause);
	const listed = [...answersOf(ports).flatMap(({ answer }) => answer.members ?? []), ...knownMembers({ memberLists })];
	if (waiting.length === 0 || !statuses.every(isDown) || answersOf(versions).length > 0) {
		return undefined;
	}
	const isNew = listed.length > 0 && listed.every(({ clientUrls }) => clientUrls.length === 0);
	const reason =
		findWrongPorts(ports, listed, waiting) ?? findMismatch(ports, isNew) ?? findAbsent(facts, listed, waiting);
	const hasPeers = listed.length > 0 ? listed.some(({ id }) => id !== listed[0]?.id) : waiting.length > 1;
	const isUp = answersOf(ports).some(port => isEtcd(port) && waiting.some(client => isAtHost(port, client)));
	const used = filterListed(ports, listed);
	const isMoved =
		waiting.length > 1 &&
		used.length > 0 &&
		used.every(port => 'silence' in port && isDown(port) && port.silence.stage !== 'dns');
	return reason || (isUp && hasPeers)
		? { waiting, listed, isNew, reason: reason ?? { kind: 'unreached', isMoved } }
		: undefined;
}

/** A port that accepts only peers shows nothing but its certificate. */
function isEtcd({ answer }: Answered<PeerConnection>): boolean {
	return answer.clusterId !== undefined || answer.status === undefined;
}

/** Whether a peer port belongs to the member at a client URL. */
function isAtHost(port: From, client: From): boolean {
	return port.memberName !== undefined && client.memberName !== undefined
		? port.memberName === client.memberName
		: URL.parse(port.endpoint)?.host === toPeerAddress(client.endpoint);
}

function filterListed(ports: readonly Port[], listed: readonly Member[]): Port[] {
	return ports.filter(({ endpoint }) => listed.some(({ peerUrls }) => peerUrls.some(url => sameUrl(url, endpoint))));
}

function findWrongPorts(
	ports: readonly Port[],
	listed: readonly Member[],
	waiting: readonly From[],
): WaitReason | undefined {
	const used = filterListed(ports, listed);
	const respondsOtherwise = ({ endpoint }: From) =>
		answersOf(ports).some(other => URL.parse(other.endpoint)?.host === URL.parse(endpoint)?.host);
	const closed = failedReplies(listed.length > 0 ? used : ports).filter(isPortClosed);
	const found = [
		{ kind: 'no-tls', ports: failedReplies(used).filter(({ silence }) => silence.cause === 'no-tls') },
		{
			kind: 'only-tls',
			ports: failedReplies(used).filter(port => port.silence.cause === 'may-need-tls' && respondsOtherwise(port)),
		},
		{ kind: 'other-program', ports: answersOf(used).filter(port => !isEtcd(port)) },
		{ kind: 'not-listening', ports: closed.filter(port => waiting.some(client => isAtHost(port, client))) },
	] as const;
	// Behind a forwarded port, a closed port is not that of the member.
	const isForwarded = listed.length === 0 && waiting.length < 2;
	return found.find(({ kind, ports: wrong }) => wrong.length > 0 && !(kind === 'not-listening' && isForwarded));
}

/** The ID of a new cluster is a hash of the token and of all peer URLs. */
function findMismatch(all: readonly Port[], isNew: boolean): WaitReason | undefined {
	const ports = answersOf(all).filter(({ answer }) => answer.members !== undefined);
	const clusters = [...Map.groupBy(ports, ({ answer }) => answer.clusterId).values()];
	// One that has quorum by itself does not wait, whatever its size.
	const isEnough = (same: typeof ports) => same.length >= Math.max(2, quorumOf(same[0]?.answer.members?.length ?? 0));
	if (clusters.length < 2 || clusters.some(isEnough)) {
		return undefined;
	}
	const lists = new Set(
		ports.map(({ answer: { members = [] } }) =>
			members
				.flatMap(({ peerUrls }) => peerUrls)
				.sort()
				.join(),
		),
	);
	return { kind: !isNew ? 'data' : lists.size > 1 ? 'lists' : 'tokens', ports };
}

/** Too few voters have started. The others are given by their client URLs, if those are known. */
function findAbsent(
	{ statuses, peerConnections: ports }: WaitingFacts,
	listed: readonly Member[],
	waiting: readonly From[],
): WaitReason | undefined {
	const voters = new Set(listed.filter(({ isLearner }) => !isLearner).map(({ name, id }) => name || id));
	const responding = answersOf(ports).filter(isEtcd);
	const addresses = new Set(responding.map(({ endpoint }) => URL.parse(endpoint)?.host));
	const isPresent = (from: From) =>
		waiting.some(client => client === from || isAtHost(from, client)) || responding.some(port => isAtHost(port, from));
	const clients = failedReplies(statuses).filter(client => !isPresent(client));
	const unqueried = failedReplies(ports).filter(
		port => isDown(port) && !isPresent(port) && !clients.some(client => isAtHost(port, client)),
	);
	// The member list can have addresses that only the members can reach.
	const isListReachable = listed.some(({ peerUrls }) =>
		peerUrls.some(url => responding.some(port => hostOf(port.endpoint) === hostOf(url))),
	);
	const absent = [...clients, ...(isListReachable ? unqueried : [])];
	const count = voters.size || statuses.length;
	return addresses.size > 0 && count - absent.length < quorumOf(count) ? { kind: 'absent', absent } : undefined;
}
