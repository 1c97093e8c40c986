import { t } from '../../base/localize.ts';
import type { Facts, From, PeerConnection, Reply } from '../../model/facts.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import { hasPeer, increasesOf, totalOf, watchOf, type Watch } from './counters.ts';

type Peer = Reply<PeerConnection>;
type PeerFacts = Pick<Facts, 'statuses' | 'peerConnections'> & Partial<Pick<Facts, 'metrics' | 'linearizableReads'>>;

/** Whether a peer URL of a member leads to a peer port of its cluster. */
export type PeerUrlVerdict =
	| { readonly kind: 'works' }
	| { readonly kind: 'unknown'; readonly member: From; readonly tried: readonly Peer[] }
	/** `which` completes "m1 has the peer URL X, …". */
	| { readonly kind: 'unusable'; readonly peer: Peer; readonly which: string };

/** Probes also fail over a very slow network. A linearizable read within this time rules that out. Quorum default. */
const promptReadMs = 500;

/**
 * One verdict for each member that responds. That a port does not respond to this machine proves nothing, because a
 * firewall can admit only the members.
 */
export function judgePeerUrls({
	statuses,
	peerConnections,
	metrics = [],
	linearizableReads = [],
}: PeerFacts): PeerUrlVerdict[] {
	const running = new Map(answersOf(statuses).map(reply => [reply.answer.memberId, reply]));
	const watches = answersOf(metrics).flatMap(reply => watchOf(reply) ?? []);
	return [...running].map(([id, member]): PeerUrlVerdict => {
		const { clusterId } = member.answer;
		const working = answersOf(peerConnections).filter(({ answer }) => answer.clusterId === clusterId);
		if (working.some(({ memberId }) => memberId === id)) {
			return { kind: 'works' };
		}
		const tried = peerConnections.filter(({ memberId }) => memberId === id);
		const [peer] = tried;
		const faults = tried.map(each => faultAt(each, clusterId));
		// Behind a tunnel, the addresses of the member list belong to other machines.
		const seen = working.length > 0 && !faults.includes(undefined) ? faults[0] : undefined;
		const isPrompt = answersOf(linearizableReads).some(
			({ memberId, answer }) => memberId === id && answer.tookMs < promptReadMs,
		);
		const which =
			seen ?? (isPrompt && isUnreached(id, watches) ? t('which the other members cannot reach') : undefined);
		return peer && which !== undefined ? { kind: 'unusable', peer, which } : { kind: 'unknown', member, tried };
	});
}

function faultAt(peer: Peer, ownClusterId: string): string | undefined {
	if (!isAnswered(peer)) {
		return peer.silence.cause === 'no-tls' ? t('whose port does not use TLS') : undefined;
	}
	const { clusterId, status } = peer.answer;
	if (clusterId !== undefined) {
		return clusterId === ownClusterId ? undefined : t('where another cluster responds');
	}
	return status === 404 ? t('which is not a peer port of etcd') : undefined;
}

/** Two rounds of two probers, 5 s apart. etcd probes every 4 s, so the first round can predate a start of the peer. */
const fewestProbeResults = 4;

/**
 * Whether all other members still have a connection to this one, but cannot open another. Until a probe of a peer URL
 * succeeds, etcd records a round trip of 0 s for it.
 */
function isUnreached(id: string, watches: readonly Watch[]): boolean {
	const others = watches.filter(({ reply }) => reply.memberId !== id);
	const failsToProbe = (watch: Watch): boolean => {
		const increase = (part: 'count' | 'sum'): number =>
			totalOf(
				increasesOf(watch, `etcd_network_peer_round_trip_time_seconds_${part}`).filter(
					({ labels }) => labels['To'] === id,
				),
			);
		const isConnected = hasPeer(watch.first, id) && hasPeer(watch.second, id);
		return isConnected && increase('count') >= fewestProbeResults && increase('sum') === 0;
	};
	return others.length > 0 && others.every(failsToProbe);
}
