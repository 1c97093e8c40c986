import { hostOf } from '../../../base/hosts.ts';
import { memoizeByFields } from '../../../base/memoize.ts';
import { digestOwnLog } from '../../../logs/explain.ts';
import { parseLogLine } from '../../../logs/log-line.ts';
import { recurringAttempts } from '../../../logs/time/course.ts';
import { findSeries, retryMs } from '../../../logs/time/recurrence.ts';
import type { Facts } from '../../../model/facts.ts';
import type { PodLog } from '../../../model/kubernetes.ts';
import { isAt, listMemberPods, type MemberPod } from './member-pods.ts';
import { lastsUntil, readPeerLog, type PeerError, type PeerLog } from '../../../logs/peers/peer-errors.ts';

/** A member that has a pod, with the end of its log. */
export interface Witness extends PeerLog {
	readonly pod: MemberPod;
	readonly log: PodLog;
}

interface Peer {
	/** Missing if no pod has this address, as for a member whose node was deleted. */
	readonly pod: MemberPod | undefined;
	readonly host: string;
}

interface Report extends Peer {
	readonly witness: Witness;
	readonly error: PeerError;
}

/** A member to which others keep failing to connect. */
export interface LostPeer extends Peer {
	/** That of the member, or else its host. */
	readonly name: string;
	/** The last error of each member that misses it. */
	readonly reports: readonly Report[];
	/** All other members miss it, and there are at least two. One alone can be at fault itself. */
	readonly isAgreed: boolean;
	/** Each other member whose log was read misses it, and misses no other one. */
	readonly isUndisputed: boolean;
	/** The addresses of all pods are known, and none is its own. */
	readonly hasNoPod: boolean;
	/** Its own log goes on after the first of these errors. */
	readonly runs: boolean;
}

export const lostPeerFacts = ['pods', 'nodes', 'podLogs', 'statuses', 'now'] as const;
type PeerFacts = Partial<Pick<Facts, (typeof lostPeerFacts)[number]>>;

/** A tool can need this long for a bundle, and reads etcd at any time. Quorum default. */
const bundleMs = 600_000;

/**
 * Who misses whom, by the logs of the pods of etcd. It stands in for the members that were not queried: the status of a pod stays
 * as it was if its kubelet uses the API server on its own node, which fails with etcd.
 */
export const findLostPeers = memoizeByFields(lostPeerFacts, (facts: PeerFacts): LostPeer[] => {
	const pods = listMemberPods(facts);
	const witnesses = findWitnesses(pods, facts);
	const newest = Math.max(0, ...witnesses.map(({ last = 0 }) => last));
	if ((facts.now ?? newest) - newest > bundleMs) {
		return [];
	}
	const byPeer = Map.groupBy(listReports(witnesses, pods), ({ pod, host }) => pod ?? host);
	const missed = [...byPeer.values()].flatMap((alike): Omit<LostPeer, 'isUndisputed'>[] => {
		const { pod, host = '' } = alike[0] ?? {};
		const own = witnesses.find(each => each.pod === pod);
		const hasEnded = own !== undefined && digestOwnLog(own.log.lines, 'etcd').ending !== undefined;
		// A member that keeps crashing also connects again and again.
		const current = [...Map.groupBy(alike, ({ witness }) => witness).values()].filter(
			each => goesOn(each, newest) && (hasEnded || each.at(-1)?.error.isOutdated === false),
		);
		const { attempts = 0, first = 0 } = findSeries(current.flat().map(({ error }) => error.time)) ?? {};
		const reports = current.flatMap(each => each.slice(-1));
		const runs = !hasEnded && (own?.last ?? 0) > first;
		const isAgreed = reports.length >= Math.max(2, pods.filter(each => each !== pod).length);
		const [name, hasNoPod] = [pod?.memberName ?? host, !pod && hasAddresses(pods)];
		return attempts < recurringAttempts ? [] : [{ pod, host, name, reports, isAgreed, hasNoPod, runs }];
	});
	// A member that is cut off misses all the others.
	const countReports = (pod: MemberPod): number => missed.find(each => each.pod === pod)?.reports.length ?? 0;
	const lost = missed.filter(({ reports }) =>
		reports.some(({ witness }) => countReports(witness.pod) <= reports.length),
	);
	return lost
		.map(peer => {
			const others = witnesses.filter(({ pod }) => pod !== peer.pod);
			return { ...peer, isUndisputed: lost.length === 1 && pods.length > 2 && peer.reports.length === others.length };
		})
		.filter(peer => !isAsked(peer, facts));
});

/** Each error with the peer that it is about. */
function listReports(witnesses: readonly Witness[], pods: readonly MemberPod[]): Report[] {
	const all = witnesses.flatMap(witness => witness.errors.map(error => ({ witness, error })));
	const byId = Map.groupBy(all, ({ error }) => error.peerId);
	const hostsById = new Map(
		Array.from(byId, ([id, alike]) => {
			const [only, ...others] = pods.filter(pod => alike.every(({ witness }) => witness.pod !== pod));
			const left =
				only && others.length === 0 && pods.length > 2 ? (only.addresses[0] ?? only.node.toLowerCase()) : undefined;
			return [id, id === undefined ? undefined : (alike.find(({ error }) => error.host)?.error.host ?? left)];
		}),
	);
	return all.flatMap(({ witness, error }) => {
		const host = error.host ?? hostsById.get(error.peerId);
		const pod = pods.find(each => isAt(each, host ?? ''));
		// Anybody can open a connection.
		return host && pod !== witness.pod && (pod || !error.isIncoming || !hasAddresses(pods))
			? [{ witness, error, host, pod }]
			: [];
	});
}

function findWitnesses(pods: readonly MemberPod[], { podLogs = [] }: PeerFacts): Witness[] {
	return pods.flatMap(pod => {
		const log = podLogs.find(
			each => each.pod === pod.name && each.namespace === pod.namespace && each.container === 'etcd' && !each.previous,
		);
		return log ? [{ pod, log, ...readPeerLog(log.lines.map(line => parseLogLine(line, true))) }] : [];
	});
}

function hasAddresses(pods: readonly MemberPod[]): boolean {
	return pods.every(({ addresses }) => addresses.length > 0);
}

/** The logs are read one after the other, so each is judged at its own end. */
function goesOn(ofOneLog: readonly Report[], newest: number): boolean {
	const errors = ofOneLog.map(({ error }) => error);
	return lastsUntil(errors, ofOneLog[0]?.witness.last ?? 0) && errors.some(({ time }) => newest - time < retryMs);
}

function isAsked({ pod, host, name }: LostPeer, { statuses = [] }: PeerFacts): boolean {
	const isOwn = (endpoint: string): boolean => (pod ? isAt(pod, hostOf(endpoint)) : hostOf(endpoint) === host);
	return statuses.some(({ memberName, endpoint }) => memberName === name || isOwn(endpoint));
}
