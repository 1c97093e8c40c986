import { increasesOf, sampleValue, totalOf, watchOf } from './counters.ts';
import { ofCluster } from './cluster.ts';
import { isRaftStalled } from './stall.ts';
import type { Facts, Status } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf, type Answered } from '../../model/reply.ts';

/** Two members, by ID, that both run and have no connection. */
export type Link = readonly [string, string];

/**
 * Pairs of running members without a connection, each once: etcd reports it, or one member has no leader while the
 * others follow the other one. If a route drops packets, connections stay open for minutes and etcd calls them active.
 */
export function brokenLinks(facts: Pick<Facts, 'statuses'> & Partial<Facts>, findings: readonly Finding[]): Link[] {
	const statuses = answersOf(ofCluster(facts.statuses, facts.statuses));
	const alive = new Set(statuses.map(({ answer }) => answer.memberId));
	// A member that waits for its disk sends nothing, over a sound connection.
	for (const { memberId = '' } of answersOf(facts.metrics ?? []).filter(isRaftStalled)) {
		alive.delete(memberId);
	}
	const leader = statuses.find(({ answer }) => answer.leaderId === answer.memberId)?.answer.memberId;
	const reported = findings.flatMap(({ check, subject, peerId }): Link[] =>
		check === 'etcd/peer-inactive' && subject.kind === 'member' && subject.id !== undefined && peerId !== undefined
			? [[subject.id, peerId]]
			: [],
	);
	// A member without a leader asks all peers for their votes, so those that it can reach receive data from it.
	const metrics = facts.metrics ?? [];
	const leaderless = statuses
		.filter(({ answer }) => answer.leaderId === '0' && leader !== undefined)
		.flatMap(({ answer: { memberId }, endpoint }) =>
			statuses
				.filter(({ answer }) => answer.memberId !== memberId)
				.filter(({ answer, endpoint: other }) => {
					const received = [receivedFrom(endpoint, answer.memberId, metrics), receivedFrom(other, memberId, metrics)];
					return received.includes(undefined) ? answer.memberId === leader : received.every(bytes => bytes === 0);
				})
				.map(({ answer }): Link => [memberId, answer.memberId]),
		);
	// A peer that waits for its disk sends no votes either, but still the heartbeats of the connection.
	const candidates = candidatesOf(facts);
	const unheard = candidates
		.filter(({ endpoint }) => receivedFrom(endpoint, undefined, metrics) === 0)
		.flatMap(own =>
			candidates.filter(other => other !== own).map((other): Link => [own.answer.memberId, other.answer.memberId]),
		);
	const links = [...reported, ...leaderless, ...unheard].filter(link => link.every(id => alive.has(id)));
	return [...new Map(links.map(link => [[...link].sort().join(), link])).values()];
}

/** Three times the default election timeout. */
const severalElectionsSeconds = 3;

/** The voters that respond, if none of them had a leader at either end of a window that is long enough for several elections. */
export function candidatesOf({ statuses, metrics = [] }: Pick<Facts, 'statuses'> & Partial<Facts>): Answered<Status>[] {
	const voters = answersOf(ofCluster(statuses, statuses)).filter(({ answer }) => !answer.isLearner);
	// Over a slow network, heartbeats still arrive after their leader has stepped down.
	const hasSteppedDown = (id: string): boolean =>
		voters.some(({ answer }) => answer.memberId === id && answer.leaderId === '0');
	const isCandidate = ({ endpoint, answer }: Answered<Status>): boolean => {
		const reply = answersOf(metrics).find(each => each.endpoint === endpoint);
		const watch = reply && watchOf(reply);
		return (
			watch !== undefined &&
			watch.seconds >= severalElectionsSeconds &&
			sampleValue(watch.second, 'etcd_server_has_leader') === 0 &&
			(sampleValue(watch.first, 'etcd_server_has_leader') === 0 || hasSteppedDown(answer.leaderId))
		);
	};
	const byId = new Map(voters.map(voter => [voter.answer.memberId, voter]));
	return voters.every(isCandidate) ? [...byId.values()] : [];
}

/** Whether the member received a message from the other one in the window. */
export function hears(own: Answered<Status>, other: Answered<Status>, metrics: Facts['metrics']): boolean {
	return (receivedFrom(own.endpoint, other.answer.memberId, metrics) ?? 0) > 0;
}

/** Bytes that the member received in the window from that peer, or from any; undefined without a second sample. */
function receivedFrom(endpoint: string, peer: string | undefined, metrics: Facts['metrics']): number | undefined {
	const reply = answersOf(metrics).find(each => each.endpoint === endpoint);
	const watch = reply && watchOf(reply);
	const received = watch && increasesOf(watch, 'etcd_network_peer_received_bytes_total');
	return received && totalOf(received.filter(({ labels }) => peer === undefined || labels['From'] === peer));
}
