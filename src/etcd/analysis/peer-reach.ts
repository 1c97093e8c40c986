import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Facts, From, PeerConnection, Reply } from '../../model/facts.ts';
import { knownMembers } from '../../model/members.ts';
import { answersOf, isAnswered, failedReplies, type FailedReply } from '../../model/reply.ts';
import { nameOf } from './names.ts';

export type PeerFacts = Partial<Pick<Facts, 'peerConnections' | 'statuses' | 'memberLists'>>;

/** Without a known peer URL, peers most likely use TLS if clients do. */
export function usesPeerTls({ peerConnections = [], statuses = [], memberLists = [] }: PeerFacts): boolean {
	const listed = knownMembers({ memberLists }).flatMap(({ peerUrls }) => peerUrls);
	const known: readonly From[] = peerConnections.length > 0 ? peerConnections : statuses;
	return (listed.length > 0 ? listed : known.map(({ endpoint }) => endpoint)).some(url => url.startsWith('https:'));
}

/** What the connections from this machine to the peer URLs of these members have shown. */
export function peerEvidence(members: readonly From[], { peerConnections = [] }: PeerFacts): string[] {
	return describePeerPorts(peerConnections.filter(peer => isOfAny(peer, members)));
}

/** One sentence for the peer ports that gave the same response. */
export function describePeerPorts(peers: readonly Reply<PeerConnection>[]): string[] {
	const sorted = peers.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }));
	const alike = Map.groupBy(sorted, peer => (isAnswered(peer) ? describeResponse(peer.answer) : peer.silence.message));
	// A port can have been tried with both schemes.
	const hasUniqueNames = new Set(peers.map(nameOf)).size === peers.length;
	return [...alike].map(([response, some]) => {
		const urls = namesOf(some.map(({ endpoint }) => endpoint));
		if (!hasUniqueNames || some.some(({ memberName }) => !memberName)) {
			return t('Tested {0} from this machine: {1}', urls, response);
		}
		const names = namesOf(some.map(nameOf));
		return some.length === 1
			? t('Tested the peer URL {0} of {1} from this machine: {2}', urls, names, response)
			: t('Tested the peer URLs of {0} from this machine: {1}', names, response);
	});
}

function describeResponse(answer: PeerConnection): string {
	const { status, clusterId, members, version = '', program, handshake, refusal, losesLargeRequests } = answer;
	if (status === undefined) {
		const issuer = handshake?.chain[0]?.issuer ?? '';
		return refusal === undefined
			? t('It responds with a certificate from "{0}".', issuer)
			: t('It has a certificate from "{0}", and accepts only the certificates of its peers.', issuer);
	}
	if (clusterId === undefined) {
		return program === undefined
			? t('It responds with HTTP status {0}, but not as a peer port of etcd.', status)
			: t('"{0}" responds with HTTP status {1}, but not as a peer port of etcd.', program, status);
	}
	const etcd = `etcd ${version}`.trim();
	const names = members?.map(({ name, id }) => name || id).sort();
	return [
		names
			? t('{0} responds, with cluster ID {1} and the members {2}.', etcd, clusterId, names.join(', '))
			: t('{0} responds.', etcd),
		...(program === undefined ? [] : [t('The response comes through "{0}".', program)]),
		...(losesLargeRequests ? [t('It responds to small requests, but not to one of 12 kB.')] : []),
	].join(' ');
}

/** The name of a proxy in front of the peer port of one of these members, if it gives one. */
export function findPeerProxy(members: readonly From[], { peerConnections = [] }: PeerFacts): string | undefined {
	return answersOf(peerConnections).find(peer => isOfAny(peer, members) && peer.answer.program)?.answer.program;
}

/** The peer URLs of these members whose host names this machine cannot resolve. */
export function unresolvedPeers(members: readonly From[], { peerConnections = [] }: PeerFacts): FailedReply[] {
	return failedReplies(peerConnections).filter(peer => peer.silence.stage === 'dns' && isOfAny(peer, members));
}

export function hostNamesOf(peers: readonly From[]): string[] {
	return [...new Set(peers.flatMap(({ endpoint }) => URL.parse(endpoint)?.hostname ?? []))];
}

/** If no member serves clients, replies have no IDs, but can have the names that the peer ports list. */
export function isOfAny(peer: From, members: readonly From[]): boolean {
	return peer.memberId === undefined
		? peer.memberName !== undefined && members.some(({ memberName }) => memberName === peer.memberName)
		: members.some(({ memberId }) => memberId === peer.memberId);
}
