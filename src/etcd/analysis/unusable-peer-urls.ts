import { t } from '../../base/localize.ts';
import type { Facts, From, PeerConnection, Reply } from '../../model/facts.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';

export interface UnusablePeerUrl {
	readonly peer: From;
	/** Completes "m1 has the peer URL X, …". */
	readonly which: string;
}

/**
 * One URL for each running member whose peer URLs all lead to something else than a peer port of its cluster. A port that
 * does not respond proves nothing, because a firewall can admit only the members.
 */
export function unusablePeerUrls({
	statuses,
	peerConnections,
}: Pick<Facts, 'statuses' | 'peerConnections'>): UnusablePeerUrl[] {
	const running = new Map(answersOf(statuses).map(({ answer }) => [answer.memberId, answer.clusterId]));
	return [...running].flatMap(([id, clusterId]) => {
		// Behind a tunnel, the addresses of the member list belong to other machines.
		const isSameNetwork = answersOf(peerConnections).some(({ answer }) => answer.clusterId === clusterId);
		const own = peerConnections.filter(({ memberId }) => memberId === id);
		const found = own.flatMap(peer => {
			const which = faultAt(peer, clusterId);
			return which === undefined ? [] : [{ peer, which }];
		});
		return isSameNetwork && found.length === own.length ? found.slice(0, 1) : [];
	});
}

function faultAt(peer: Reply<PeerConnection>, ownClusterId: string): string | undefined {
	if (!isAnswered(peer)) {
		return peer.silence.cause === 'no-tls' ? t('whose port does not use TLS') : undefined;
	}
	const { clusterId, status } = peer.answer;
	if (clusterId !== undefined) {
		return clusterId === ownClusterId ? undefined : t('where another cluster responds');
	}
	return status === 404 ? t('which is not a peer port of etcd') : undefined;
}
