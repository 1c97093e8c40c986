import type { Facts, MetricsWindow, Sample } from '../../../model/facts.ts';
import { answersOf, type Answered } from '../../../model/reply.ts';
import { hasPeer, increasesOf, listsPeers, newestOf, samplesOf, totalOf, watchOf } from '../counters.ts';
import { readStartTime } from './sightings.ts';

export const disconnects = 'etcd_network_disconnected_peers_total';

type Page = Answered<MetricsWindow>;

/** How often a peer has lost its connection to a member. */
export interface DropOuts {
	readonly peer: Page;
	readonly count: number;
	/** The start of the peer, by the clock of its host. */
	readonly since: number | undefined;
}

/** The highest count of any peer. A peer that has restarted has forgotten the earlier ones. */
export function countDropOuts(id: string | undefined, metrics: Facts['metrics']): DropOuts | undefined {
	const peers = findPeers(id, metrics);
	const counts = peers.map(peer => {
		const since = readStartTime(newestOf(peer));
		const counted = samplesOf(newestOf(peer), disconnects);
		// What it counts for members that have run throughout is due to its own network.
		const lasting = peers.filter(other => other.memberId !== peer.memberId && !hasStartedAfter(other, since));
		const own = lasting.length > 0 ? Math.min(...lasting.map(({ memberId }) => sumFor(memberId, counted))) : 0;
		return { peer, since, count: sumFor(id, counted) - own };
	});
	return counts.filter(({ count }) => count > 0).sort((a, b) => b.count - a.count)[0];
}

/** Those that all peers with two samples have counted between them. */
export function countNewDropOuts(id: string | undefined, metrics: Facts['metrics']): number {
	const watches = findPeers(id, metrics).flatMap(peer => watchOf(peer) ?? []);
	return watches.length > 0 ? Math.min(...watches.map(watch => sumFor(id, increasesOf(watch, disconnects)))) : 0;
}

/** Whether a peer lacks its connection to the member, or has lost it in the window. */
export function hasUnsteadyLink(id: string | undefined, metrics: Facts['metrics']): boolean {
	return findPeers(id, metrics).some(peer => {
		const watch = watchOf(peer);
		const isInactive = listsPeers(newestOf(peer)) && !hasPeer(newestOf(peer), id ?? '');
		return isInactive || (watch !== undefined && sumFor(id, increasesOf(watch, disconnects)) > 0);
	});
}

/** The members of a new cluster start at about the same time. */
export const togetherMs = 2000;

function hasStartedAfter(page: Page, time: number | undefined): boolean {
	return (readStartTime(newestOf(page)) ?? 0) > (time ?? Infinity) + togetherMs;
}

export function findPeers(id: string | undefined, metrics: Facts['metrics']): Page[] {
	return id === undefined ? [] : answersOf(metrics).filter(({ memberId }) => memberId !== id);
}

function sumFor(id: string | undefined, samples: readonly Sample[]): number {
	return totalOf(samples.filter(({ labels }) => labels['Remote'] === id));
}
