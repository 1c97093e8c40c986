import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { newestOf, sinceStartWords } from '../../analysis/counters.ts';
import { formatDuration } from '../../../base/duration.ts';
import type { Facts, From, Member, MetricsWindow, Sample } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import {
	countAbove,
	countBeyond,
	countOf,
	histogramsOf,
	quantileOf,
	type Histogram,
} from '../../analysis/histogram.ts';
import { boundsWords, fewestSamples, isSlower, latencyOf } from '../../analysis/latency.ts';
import { livePeersOf } from '../../analysis/peers.ts';
import { answered, answersOf, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { integerFlag } from '../../../model/flags.ts';

/**
 * Every write waits for a response of a peer, and late heartbeats can cause an election. etcd measures a peer twice in
 * 30 s and smooths the result, so a short window is not enough: all measurements since the start of the process are
 * judged. While both members read fast, earlier ones are only info.
 */
export default check({
	id: 'etcd/slow-peer-round-trip',
	title: 'Network latency between members is high',
	remedy:
		'Check the network between the two hosts. If the distance is intended, raise --heartbeat-interval and --election-timeout on every member.',
	needsRestart: true,
	// Source: alert etcdMemberCommunicationSlow of etcd's mixin, and etcd's tuning guide.
	severity: 'warning',
	symptomOf: ['delay'],
	needs: ['metrics', 'now'],
	helps: ['memberLists', 'statuses', 'manifests'],
	uses: ['linearizableReads'],
	params: {
		warnMs: {
			default: 150,
			unit: 'milliseconds',
			description:
				'p99 round-trip time that causes a warning. Above a shorter heartbeat interval in a file, the result is unknown.',
			source: 'etcd mixin alert etcdMemberCommunicationSlow',
		},
	},
	*run(facts, { warnMs }) {
		for (const reply of yield* answered(facts.metrics, 'metrics')) {
			const latencies = peerLatenciesOf(reply, yield* livePeersOf(reply, facts));
			const heartbeatMs = heartbeatOf(reply, facts.manifests);
			const limitMs = Math.min(warnMs, heartbeatMs ?? warnMs);
			for (const way of latencies) {
				const span = sinceStartWords(newestOf(reply), facts.now);
				const problems = [...judge(way, span, warnMs, heartbeatMs)];
				const isAboveFile = problems.length === 0 && [...judge(way, span, limitMs, heartbeatMs)].length > 0;
				const ofPast =
					problems.length > 0 &&
					isFastNow(way, facts.linearizableReads ?? [], limitMs) &&
					({ severity: 'info' } as const);
				yield* isAboveFile ? [aboveFile(way, limitMs)] : problems.map(problem => ({ ...problem, ...ofPast }));
			}
			yield* tooFew(latencies.filter(way => !isJudged(way, limitMs)));
			if (latencies.length === 0) {
				yield { notApplicable: t('{0} has no peers.', labelOf(reply)) };
			}
		}
	},
});

interface PeerLatency {
	readonly reply: Answered<MetricsWindow>;
	readonly peer: string;
	readonly peerId: string;
	readonly histogram: Histogram;
}

function peerLatenciesOf(reply: Answered<MetricsWindow>, peers: readonly Member[]): PeerLatency[] {
	return peers.map(({ id, name }) => ({
		reply,
		peer: name,
		peerId: id,
		histogram: readRoundTrips(newestOf(reply), id),
	}));
}

function readRoundTrips(samples: readonly Sample[], peerId: string): Histogram {
	const all = histogramsOf(samples, 'etcd_network_peer_round_trip_time_seconds');
	return all.find(({ labels }) => labels['To'] === peerId) ?? { labels: {}, buckets: [] };
}

/** The window seldom has a measurement, but the read of a follower includes a round trip to the leader. */
function isFastNow(
	{ reply, peerId, histogram }: PeerLatency,
	reads: Facts['linearizableReads'],
	limitMs: number,
): boolean {
	const readsFast = (id: string | undefined): boolean =>
		answersOf(reads).some(({ memberId, answer }) => memberId === id && answer.tookMs < limitMs);
	const before = readRoundTrips(reply.answer.first, peerId);
	const hasGrown = countBeyond(histogram, limitMs / 1000) > countBeyond(before, limitMs / 1000);
	return [reply.memberId, peerId].every(readsFast) && !hasGrown && !isAllSlow(histogram, limitMs);
}

function isJudged({ histogram }: PeerLatency, warnMs: number): boolean {
	return countOf(histogram) >= fewestSamples || isAllSlow(histogram, warnMs);
}

/** DefaultTickMs of etcd's embed/config.go. */
const defaultHeartbeatMs = 100;

/** Heartbeat interval from a file of this member, if there is one. A longer round trip delays every heartbeat. */
function heartbeatOf({ memberName }: From, manifests: Facts['manifests']): number | undefined {
	const specs = manifests.filter(({ component }) => component === 'etcd');
	const own = specs.find(spec => spec.memberName !== undefined && spec.memberName === memberName);
	const shared = specs.filter(spec => spec.memberName === undefined);
	const spec = own ?? (shared.length === 1 ? shared[0] : undefined);
	const flag = 'heartbeat-interval';
	if (!spec || !(flag in spec.flags)) {
		return spec && !spec.isPartial ? defaultHeartbeatMs : undefined;
	}
	const ms = integerFlag(spec.flags, flag) ?? 0;
	return ms > 0 ? ms : undefined;
}

/** The file is no proof: the member can run with another interval. */
function aboveFile({ reply, peer }: PeerLatency, heartbeatMs: number): Outcome {
	return {
		unknown: t(
			'{0}: round trips to {1} take longer than the heartbeat interval in the file, {2}. The running interval is not reported.',
			labelOf(reply),
			peer,
			formatDuration(heartbeatMs),
		),
	};
}

function* judge(
	{ reply, peer, peerId, histogram }: PeerLatency,
	span: string,
	limitMs: number,
	heartbeatMs: number | undefined,
): Generator<Outcome> {
	const latency = latencyOf(reply, histogram, span);
	const isSlow = latency ? isSlower(latency, limitMs) && !isOutlier(histogram, limitMs) : isAllSlow(histogram, limitMs);
	const p99 = quantileOf(histogram, 0.99);
	if (isSlow && p99 && !latency) {
		yield {
			message: t(
				'{0}: all round trips to {1} are slow, the slowest {4} ({2} {2|measurement|measurements} {3}).',
				labelOf(reply),
				peer,
				countOf(histogram),
				span,
				boundsWords(p99),
			),
			subject: subjectOf(reply),
			peerId,
			data: { peer },
			anchor: etcdFlagAnchor(['heartbeat-interval', 'election-timeout', 'initial-advertise-peer-urls'], reply),
		};
	} else if (isSlow && p99) {
		const times = [labelOf(reply), peer, boundsWords(p99), countOf(histogram), span];
		yield {
			message:
				heartbeatMs === undefined
					? t('{0}: p99 round-trip time to {1} is {2} ({3} {3|measurement|measurements} {4}).', ...times)
					: t(
							'{0}: p99 round-trip time to {1} is {2} ({3} {3|measurement|measurements} {4}). The heartbeat interval in the file is {5}.',
							...times,
							formatDuration(heartbeatMs),
						),
			subject: subjectOf(reply),
			peerId,
			data: { peer },
			anchor: etcdFlagAnchor(['heartbeat-interval', 'election-timeout', 'initial-advertise-peer-urls'], reply),
		};
	}
}

/** Below this, the 99th percentile is the slowest measurement, which can be from the start of the cluster. */
const manySamples = 100;

/** Whether some of a few dozen measurements are slow, but less than a third. */
function isOutlier(histogram: Histogram, limitMs: number): boolean {
	const count = countOf(histogram);
	return count < manySamples && 3 * countBeyond(histogram, limitMs / 1000) < count;
}

/**
 * A percentile of few measurements is not meaningful, but it is certain if all are too slow. Each of etcd's two probers
 * smooths from zero, so its first measurement is always too low.
 */
function isAllSlow(histogram: Histogram, warnMs: number): boolean {
	const count = countOf(histogram);
	return count >= 4 && countAbove(histogram, warnMs / 1000) >= count - 2;
}

function tooFew(ways: readonly PeerLatency[]): Outcome[] {
	const [way] = ways;
	const most = Math.max(...ways.map(({ histogram }) => countOf(histogram)));
	return way
		? [
				{
					unknown: t(
						'{0}: the round-trip time to {1} was measured only {2} {2|time|times}. etcd measures it twice in 30 s, and {3} {3|measurement|measurements} {3|is|are} required.',
						labelOf(way.reply),
						ways.map(({ peer }) => peer).join(', '),
						most,
						fewestSamples,
					),
				},
			]
		: [];
}
