import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { increaseOf, newestOf, watchOf } from '../../analysis/counters.ts';
import { countBeyond, countOf, differenceOf, histogramsOf } from '../../analysis/histogram.ts';
import { backendCommit, timeSpentOn, walFsync } from '../../analysis/latency.ts';
import { findingsOfMember, nameOf } from '../../analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { hasPaused } from '../../analysis/pauses.ts';
import { isRaftStalled } from '../../analysis/stall.ts';
import { delaySymptoms, followingFrom, leads, outageSymptoms } from '../../analysis/symptoms.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import type { Impact } from '../../../model/cause.ts';
import type { Facts, From, Reply, Sample } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf, isAnswered } from '../../../model/reply.ts';
import { checkNetwork, giveCpu } from '../../steps/slowness-steps.ts';

type LatencyFacts = Pick<Facts, 'statuses' | 'metrics' | 'serializableReads' | 'linearizableReads'>;

const needs = ['statuses', 'metrics', 'serializableReads', 'linearizableReads'] as const;
const explains = [...new Set([...delaySymptoms, ...outageSymptoms])].filter(id => id !== 'etcd/member-unreachable');

/** From here, a read of one key is slow. The default of `etcd/slow-read`. */
const slowMs = 1000;

/** What a slow round trip adds to a read. The default of `etcd/slow-peer-round-trip`. */
const roundTripMs = 150;

/** A busy but sound host stays below this. Quorum default. */
const urgentMs = 2000;

/** A slower disk can be the reason for a delay: half of the default heartbeat interval. */
const fastDiskMs = 50;

/**
 * A member is late with everything, also with requests that need no disk and no peer. Its process is throttled, swapped
 * out or paused.
 */
const memberStarved = manualCause({
	id: 'etcd/member-starved',
	title: 'Process of a member runs too slowly',
	needs,
	explains,
	isFallback: true,
	*find(facts, findings) {
		const starved = answersOf(facts.statuses).filter(member => isStarved(member, facts, findings));
		const [first] = starved;
		if (first) {
			const names = namesOf(starved.map(nameOf));
			yield {
				because: t('the etcd process on {0} is short of CPU or is paused', names),
				evidence: messagesOf(starved, findings),
				action: giveCpu(starved, facts),
				impact: impactOf(starved, facts, findings),
				anchor: etcdFlagAnchor(['name'], first),
				explains: followingFrom(findings, starved, facts),
			};
		}
	},
});

/**
 * Linearizable reads are slow or fail, but serializable ones are fast. They differ by a round trip to the leader, and from
 * there to a majority.
 */
const slowNetwork = manualCause({
	id: 'etcd/slow-network',
	title: 'Network between members is slow or loses packets',
	needs,
	uses: ['pauses'],
	explains,
	isFallback: true,
	*find(facts, findings) {
		const members = answersOf(facts.statuses);
		const isSound = (member: From) =>
			hasFastDisk(member, facts) && !hasPaused(member, facts) && !isStarved(member, facts, findings);
		const leader = members.find(member => leads(member, facts));
		if (!leader || members.length < 2 || !isSound(leader)) {
			return;
		}
		const waiting = members.filter(member => isSound(member) && waitsForPeers(member, facts, findings));
		const [first] = waiting;
		if (!first) {
			return;
		}
		const isAll = waiting.includes(leader);
		// The leader may also wait for the disk or the process of a follower.
		if (isAll && !members.every(isSound)) {
			return;
		}
		const ends = namesOf([...waiting, leader].map(nameOf));
		const tookMs = Math.max(...waiting.map(member => readMs(facts.linearizableReads, member) ?? Infinity));
		yield {
			because: Number.isFinite(tookMs)
				? t('the network between {0} is so slow that a read takes {1}', ends, formatDuration(tookMs))
				: t('the network between {0} is so slow that reads time out', ends),
			evidence: [...messagesOf(waiting, findings), t('The disks and the serializable reads of {0} are fast.', ends)],
			action: [checkNetwork([...waiting, leader])],
			impact: impactOf(waiting, facts, findings),
			anchor: etcdFlagAnchor(['initial-advertise-peer-urls'], first),
			explains: followingFrom(findings, waiting, facts),
		};
	},
});

export default [memberStarved, slowNetwork];

function replyOf<T>(replies: readonly Reply<T>[], { endpoint }: From): Reply<T> | undefined {
	return replies.find(reply => reply.endpoint === endpoint);
}

function readMs(reads: Facts['serializableReads'], member: From): number | undefined {
	const reply = replyOf(reads, member);
	return reply && isAnswered(reply) ? reply.answer.tookMs : undefined;
}

function has(member: From, findings: readonly Finding[], ...checks: readonly string[]): boolean {
	return findingsOfMember(findings, member).some(({ check }) => checks.includes(check));
}

function messagesOf(members: readonly From[], findings: readonly Finding[]): string[] {
	const signs = findings.filter(({ check }) =>
		['etcd/slow-read', 'etcd/read-fails', 'etcd/heartbeats-late', 'etcd/member-lagging'].includes(check),
	);
	return members.flatMap(member => findingsOfMember(signs, member).slice(0, 1)).map(({ message }) => message);
}

/** Undefined without metrics. */
function hasFastDisk(member: From, { metrics }: LatencyFacts): boolean | undefined {
	const reply = replyOf(metrics, member);
	return reply && isAnswered(reply)
		? !isRaftStalled(reply) && [walFsync, backendCommit].every(family => timeSpentOn(reply, family).meanMs < fastDiskMs)
		: undefined;
}

function isStarved(member: From, facts: LatencyFacts, findings: readonly Finding[]): boolean {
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

function waitsForPeers(member: From, facts: LatencyFacts, findings: readonly Finding[]): boolean {
	const status = replyOf(facts.statuses, member);
	const read = replyOf(facts.linearizableReads, member);
	const isFar = findings.some(
		({ check, peerId }) => check === 'etcd/slow-peer-round-trip' && peerId === member.memberId,
	);
	const isStillFar = isFar && areRoundTripsSlow(member, facts);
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

export function impactOf(
	members: readonly From[],
	facts: Pick<Facts, 'linearizableReads'>,
	findings: readonly Finding[],
): Impact {
	const isUrgent = (member: From) =>
		has(member, findings, 'etcd/read-fails', 'etcd/member-unreachable') ||
		(readMs(facts.linearizableReads, member) ?? 0) >= urgentMs;
	return members.some(isUrgent) ? 'workloads' : 'load';
}
