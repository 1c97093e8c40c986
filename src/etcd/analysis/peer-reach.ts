import { t } from '../../base/localize.ts';
import type { Facts, From } from '../../model/facts.ts';
import { knownMembers } from '../../model/members.ts';
import { isAnswered, failedReplies, type FailedReply } from '../../model/reply.ts';
import { nameOf } from './names.ts';

type Peers = Partial<Pick<Facts, 'peerConnections' | 'statuses' | 'memberLists'>>;

/** Without a known peer URL, peers most likely use TLS if clients do. */
export function usesPeerTls({ peerConnections = [], statuses = [], memberLists = [] }: Peers): boolean {
	const listed = knownMembers({ memberLists }).flatMap(({ peerUrls }) => peerUrls);
	const known: readonly From[] = peerConnections.length > 0 ? peerConnections : statuses;
	return (listed.length > 0 ? listed : known.map(({ endpoint }) => endpoint)).some(url => url.startsWith('https:'));
}

/** What the connections from this machine to the peer URLs of these members have shown. */
export function peerEvidence(members: readonly From[], { peerConnections = [] }: Peers): string[] {
	return peerConnections
		.filter(peer => isOfAny(peer, members))
		.map(peer =>
			isAnswered(peer)
				? t('The peer URL {0} of {1} responds from here.', peer.endpoint, nameOf(peer))
				: t('The peer URL {0} of {1}, from here: {2}', peer.endpoint, nameOf(peer), peer.silence.message),
		);
}

/** The peer URLs of these members whose host names this machine cannot resolve. */
export function unresolvedPeers(members: readonly From[], { peerConnections = [] }: Peers): FailedReply[] {
	return failedReplies(peerConnections).filter(peer => peer.silence.stage === 'dns' && isOfAny(peer, members));
}

export function hostNamesOf(peers: readonly From[]): string[] {
	return [...new Set(peers.flatMap(({ endpoint }) => URL.parse(endpoint)?.hostname ?? []))];
}

function isOfAny(peer: From, members: readonly From[]): boolean {
	return peer.memberId !== undefined && members.some(({ memberId }) => memberId === peer.memberId);
}
