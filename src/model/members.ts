import type { Facts, From, Member, Reply, Status } from './facts.ts';
import { findHealthReply, reportsNoLeader } from './health-pages.ts';
import { withoutProxyAnswers } from './proxies.ts';
import { answersOf, isAnswered, isOmitted } from './reply.ts';
import { findSeparateClusters } from './separate-clusters.ts';

// Code that loads with the extension imports these from their own file, which is small.
export { quorumOf, soleClusterIdOf } from './agreement.ts';
import type { MemberSummary } from './shapes/state-shape.ts';

export type { MemberSummary } from './shapes/state-shape.ts';

type Identifying = Pick<Facts, 'statuses' | 'memberLists'>;

/** All members in any member list and all queried endpoints. A member with two endpoints is listed once. */
export function summarizeMembers(facts: Partial<Facts>): MemberSummary[] {
	const known = { statuses: facts.statuses ?? [], memberLists: facts.memberLists ?? [] };
	const separate = findSeparateClusters(facts).map(({ status }) => status.endpoint);
	const asked = uniqueMembers(
		known.statuses.map(reply => summarizeReply(reply, facts)),
		separate,
	);
	const ids = new Set(asked.map(member => member.id));
	const notAsked = knownMembers(known)
		.filter(member => !ids.has(member.id))
		.map(member => summarizeUnasked(member));
	return [...asked, ...notAsked];
}

function summarizeReply(reply: Reply<Status>, facts: Partial<Facts>): MemberSummary {
	const base = {
		id: reply.memberId ?? '',
		name: reply.memberName ?? '',
		endpoint: reply.endpoint,
		asked: isAnswered(reply) || reply.silence.cause !== 'omitted',
		reachable: isAnswered(reply),
	};
	if (!isAnswered(reply)) {
		const listed = knownMembers({ memberLists: [], ...facts }).find(({ id }) => id === reply.memberId);
		const byPage = isOmitted(reply) && summarizeHealthPage(reply, facts);
		return { ...base, role: listed?.isLearner ? 'learner' : 'unknown', ...byPage };
	}
	const { answer } = reply;
	const quotaBytes = quotaOf(reply, facts.metrics ?? []);
	return {
		...base,
		id: answer.memberId,
		role: answer.isLearner ? 'learner' : answer.leaderId === answer.memberId ? 'leader' : 'follower',
		...(answer.leaderId === '0' && { isLeaderless: true }),
		version: answer.version,
		dbSizeBytes: answer.dbSizeBytes,
		dbSizeInUseBytes: answer.dbSizeInUseBytes,
		...(quotaBytes !== undefined && { quotaBytes }),
	};
}

/** Without a client certificate, a member responds only with its health page. */
function summarizeHealthPage(member: From, facts: Partial<Facts>): Partial<MemberSummary> {
	const page = findHealthReply(facts, member);
	return page && isAnswered(page)
		? { asked: true, reachable: true, ...(reportsNoLeader(page.answer) && { isLeaderless: true }) }
		: {};
}

function summarizeUnasked(member: Member): MemberSummary {
	return {
		id: member.id,
		name: member.name,
		endpoint: member.clientUrls[0] ?? '',
		role: member.isLearner ? 'learner' : 'unknown',
		reachable: false,
		asked: false,
	};
}

/** Prefers the entry that responded. The `separate` endpoints are other processes, whatever their IDs. */
function uniqueMembers(members: readonly MemberSummary[], separate: readonly string[]): MemberSummary[] {
	const byId = new Map<string, MemberSummary>();
	for (const member of members) {
		const key = separate.slice(1).includes(member.endpoint) ? member.endpoint : member.id || member.endpoint;
		if (!byId.get(key)?.reachable) {
			byId.set(key, member);
		}
	}
	return [...byId.values()];
}

/** The quota in effect: from the status (3.6), or from the metric that every version has. */
export function quotaOf(from: Reply<Status>, metrics: Facts['metrics']): number | undefined {
	if (isAnswered(from) && from.answer.quotaBytes !== undefined) {
		return from.answer.quotaBytes;
	}
	const own = answersOf(metrics).find(reply => reply.endpoint === from.endpoint);
	return own?.answer.first.find(sample => sample.name === 'etcd_server_quota_backend_bytes')?.value;
}

/** Members of all lists, each ID once; the first list wins. */
export function knownMembers(facts: Pick<Facts, 'memberLists'>): Member[] {
	const byId = new Map<string, Member>();
	for (const { answer } of answersOf(facts.memberLists)) {
		for (const member of answer.members) {
			byId.set(member.id, byId.get(member.id) ?? member);
		}
	}
	return [...byId.values()];
}

/**
 * The ID of the cluster that most responding members belong to; empty if none responded. In a tie, the higher revision
 * wins, because a member that lost its data forms a new cluster.
 */
export function clusterIdOf(facts: Pick<Facts, 'statuses'>): string {
	const counts = new Map<string, number>();
	for (const { answer } of answersOf(facts.statuses).toSorted((a, b) => b.answer.revision - a.answer.revision)) {
		counts.set(answer.clusterId, (counts.get(answer.clusterId) ?? 0) + 1);
	}
	return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? '';
}

/**
 * Adds the member's ID and name to every reply, also for endpoints without a response: from the status of the same
 * endpoint, or by the client URLs in the member lists.
 */
export function identify(all: Partial<Facts>): Partial<Facts> {
	const facts = withoutProxyAnswers(all);
	const who = identifier(
		{ statuses: facts.statuses ?? [], memberLists: facts.memberLists ?? [] },
		facts.endpoints ?? [],
		facts.peerConnections ?? [],
	);
	const metrics = facts.metrics && {
		metrics: facts.metrics.map(reply => withOwnId(reply, who({ endpoint: reply.endpoint }).memberId)),
	};
	const entries = Object.entries({ ...facts, ...metrics }).map(([name, value]) => [
		name,
		isReplies(value) ? value.map(who) : value,
	]);
	// Safe because the names are those of `facts`, and `who` only adds to replies.
	return Object.fromEntries(entries) as Partial<Facts>;
}

/** Behind a load balancer, each sample of the metrics can be from another member. Such samples cannot be compared. */
function withOwnId(reply: Facts['metrics'][number], statusId: string | undefined): Facts['metrics'][number] {
	if (!isAnswered(reply)) {
		return reply;
	}
	const { second = [], ...single } = reply.answer;
	const [memberId, laterId = memberId] = [single.first, second].map(
		samples => samples.find(({ name }) => name === 'etcd_server_id')?.labels['server_id'],
	);
	if (laterId !== undefined && laterId !== statusId && memberId === statusId && memberId !== undefined) {
		// Only the later sample shows that several members respond here.
		return { ...reply, memberId: laterId, answer: { ...single, first: second } };
	}
	return memberId === undefined ? reply : { ...reply, memberId, ...(laterId !== memberId && { answer: single }) };
}

function isReplies(value: unknown): value is From[] {
	return Array.isArray(value) && value.every(item => 'endpoint' in item);
}

function identifier(
	facts: Identifying,
	endpoints: Facts['endpoints'],
	peers: Facts['peerConnections'],
): (from: From) => From {
	const members = knownMembers(facts);
	const idByEndpoint = new Map(answersOf(facts.statuses).map(reply => [reply.endpoint, reply.answer.memberId]));
	return from => {
		const byStatus = from.memberId ?? idByEndpoint.get(from.endpoint);
		const formerName = byStatus ? undefined : endpoints.find(({ url }) => url === from.endpoint)?.memberName;
		// Clusters of one member can have equal IDs.
		const [only, other] =
			answersOf(facts.memberLists).find(list => list.endpoint === from.endpoint)?.answer.members ?? [];
		const member =
			(only?.id === byStatus && !other ? only : undefined) ??
			members.find(m => (byStatus ? m.id === byStatus : m.clientUrls.some(url => sameUrl(url, from.endpoint)))) ??
			members.find(({ name }) => name === formerName);
		const memberId = byStatus ?? member?.id ?? findNewMemberAt(from.endpoint, members)?.id;
		const memberName = from.memberName ?? member?.name ?? formerName ?? findNameAtPeerPorts(from.endpoint, peers);
		return { ...from, ...(memberId !== undefined && { memberId }), ...(memberName !== undefined && { memberName }) };
	};
}

/** A member that has never joined has no client URL in the list, so only its peer URL shows its endpoint. */
function findNewMemberAt(url: string, members: readonly Member[]): Member | undefined {
	const isHere = (peerUrl: string) => URL.parse(peerUrl)?.host === toPeerAddress(url);
	return members.find(({ clientUrls, peerUrls }) => clientUrls.length === 0 && peerUrls.some(isHere));
}

/** The host and port at which the member with this URL listens for peers, if it has etcd's default ports 2379 and 2380. */
export function toPeerAddress(url: string): string | undefined {
	return URL.parse(url)?.host.replace(/2379$/, '2380');
}

/** Members that wait for quorum list their names only at their peer ports. The list at the same address counts first. */
function findNameAtPeerPorts(url: string, peers: Facts['peerConnections']): string | undefined {
	const isHere = (other: string) => toPeerAddress(other) === toPeerAddress(url);
	const listed = answersOf(peers)
		.toSorted((a, b) => Number(isHere(b.endpoint)) - Number(isHere(a.endpoint)))
		.flatMap(({ answer }) => answer.members ?? []);
	return listed.find(({ peerUrls, clientUrls }) => [...peerUrls, ...clientUrls].some(isHere))?.name || undefined;
}

/** Whether two client URLs are equal, ignoring case, a trailing slash and the default port. */
export function sameUrl(a: string, b: string): boolean {
	const plain = (url: string) => url.toLowerCase().replace(/(?<!\/)\/+$/, '');
	return plain(a) === plain(b);
}

/** K3s and RKE2 append a suffix to the name of the node. */
export function nodeOfMember(name: string): string {
	return name.replace(/-[0-9a-f]{8}$/, '');
}
