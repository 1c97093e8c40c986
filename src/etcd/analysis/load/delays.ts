import type { Facts, From, Reply, Sample } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf, isAnswered } from '../../../model/reply.ts';
import { increaseOf, newestOf, watchOf } from '../counters.ts';
import { countBeyond, countOf, differenceOf, histogramsOf } from '../histogram.ts';
import { backendCommit, timeSpentOn, walFsync } from '../latency.ts';
import { findingsOfMember } from '../names.ts';
import { isRaftStalled } from '../stall.ts';

export type LatencyFacts = Pick<Facts, 'statuses' | 'metrics' | 'serializableReads' | 'linearizableReads'>;

/** From here, a read of one key is slow. The default of `etcd/slow-read`. */
const slowMs = 1000;

/** What a slow round trip adds to a read. The default of `etcd/slow-peer-round-trip`. */
const roundTripMs = 150;

/** A slower disk can be the reason for a delay: half of the default heartbeat interval. */
const fastDiskMs = 50;

function replyOf<T>(replies: readonly Reply<T>[], { endpoint }: From): Reply<T> | undefined {
	return replies.find(reply => reply.endpoint === endpoint);
}

export function readMs(reads: Facts['serializableReads'], member: From): number | undefined {
	const reply = replyOf(reads, member);
	return reply && isAnswered(reply) ? reply.answer.tookMs : undefined;
}

export function has(member: From, findings: readonly Finding[], ...checks: readonly string[]): boolean {
	return findingsOfMember(findings, member).some(({ check }) => checks.includes(check));
}

/** Undefined without metrics. */
export function hasFastDisk(member: From, { metrics }: LatencyFacts): boolean | undefined {
	const reply = replyOf(metrics, member);
	return reply && isAnswered(reply)
		? !isRaftStalled(reply) && [walFsync, backendCommit].every(family => timeSpentOn(reply, family).meanMs < fastDiskMs)
		: undefined;
}

export function isStarved(member: From, facts: LatencyFacts, findings: readonly Finding[]): boolean {
	if (hasFastDisk(member, facts) === false) {
		return false;
	}
	// If all members are slow, it can be the way from here to them.
	const isAloneSlow =
		(readMs(facts.serializableReads, member) ?? 0) > slowMs &&
		answersOf(facts.serializableReads).some(({ answer }) => answer.tookMs < slowMs / 4);
	return (
		isAloneSlow ||
		(hasFastDisk(member, facts) === true && has(member, findings, 'etcd/heartbeats-late')) ||
		(has(member, findings, 'etcd/slow-read', 'etcd/read-fails', 'etcd/member-lagging') && missesTimers(member, facts))
	);
}

/** While there are writes, a timer commits the database every 100 ms, whatever the latency of the network. */
function missesTimers({ endpoint }: From, { metrics }: LatencyFacts): boolean {
	const counts = answersOf(metrics)
		.flatMap(reply => watchOf(reply) ?? [])
		.map(watch => ({
			isOwn: watch.reply.endpoint === endpoint,
			commits: increaseOf(watch, `${backendCommit}_count`),
			applied: increaseOf(watch, 'etcd_server_proposals_applied_total'),
		}));
	const own = counts.find(({ isOwn }) => isOwn);
	return counts.some(
		({ commits, applied }) => own && commits >= 10 && own.commits * 3 < commits && own.applied * 2 > applied,
	);
}

function isReportedFar({ memberId }: From, findings: readonly Finding[]): boolean {
	return findings.some(({ check, peerId }) => check === 'etcd/slow-peer-round-trip' && peerId === memberId);
}

/** Whether its peers still measure slow round trips to a member. */
export function seemsFar(member: From, facts: LatencyFacts, findings: readonly Finding[]): boolean {
	return isReportedFar(member, findings) && areRoundTripsSlow(member, facts);
}

export function waitsForPeers(member: From, facts: LatencyFacts, findings: readonly Finding[]): boolean {
	const status = replyOf(facts.statuses, member);
	const read = replyOf(facts.linearizableReads, member);
	const isFar = isReportedFar(member, findings);
	const isStillFar = seemsFar(member, facts, findings);
	const localMs = readMs(facts.serializableReads, member) ?? Infinity;
	const limitMs = Math.min(slowMs, localMs + (isStillFar ? roundTripMs : slowMs / 2));
	const isSlow = read && (isAnswered(read) ? read.answer.tookMs > limitMs : read.silence.stage === 'deadline');
	return (
		isSlow === true &&
		status !== undefined &&
		isAnswered(status) &&
		status.answer.leaderId !== '0' &&
		localMs <= slowMs &&
		(isFar ||
			has(member, findings, 'etcd/read-indexes-failing', 'etcd/slow-peer-round-trip') ||
			isOnlyReadStuck(member, facts, findings)) &&
		!has(member, findings, 'etcd/slow-apply', 'etcd/applied-behind-committed', 'etcd/peer-inactive') &&
		// A read also waits if its message is lost because a peer cannot connect.
		!findings.some(({ check, peerId }) => check === 'etcd/peer-inactive' && peerId === member.memberId)
	);
}

/**
 * Whether half of the round trips to a member are slow: those in the window, or else those since the start. etcd smooths them,
 * so one stall long ago keeps their percentile high.
 */
function areRoundTripsSlow({ memberId }: From, { metrics }: LatencyFacts): boolean {
	const readHistogram = (samples: readonly Sample[]) =>
		histogramsOf(samples, 'etcd_network_peer_round_trip_time_seconds').find(({ labels }) => labels['To'] === memberId);
	return answersOf(metrics).some(reply => {
		const [all, watch] = [readHistogram(newestOf(reply)), watchOf(reply)];
		const recent = all && watch && differenceOf(readHistogram(watch.first), all);
		const judged = recent && countOf(recent) > 0 ? recent : all;
		return judged !== undefined && countBeyond(judged, roundTripMs / 1000) >= Math.max(1, countOf(judged) / 2);
	});
}

/** A member that applies entries waits for nothing but the answer of its leader. */
function isOnlyReadStuck(member: From, { metrics }: LatencyFacts, findings: readonly Finding[]): boolean {
	const reply = replyOf(metrics, member);
	const watch = reply && isAnswered(reply) ? watchOf(reply) : undefined;
	return (
		watch !== undefined &&
		has(member, findings, 'etcd/read-fails') &&
		increaseOf(watch, 'etcd_server_proposals_applied_total') > 0
	);
}
