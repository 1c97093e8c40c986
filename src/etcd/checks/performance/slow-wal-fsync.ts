import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { formatDuration } from '../../../base/duration.ts';
import { describeStalls, findStalls } from '../../analysis/history/disk-stalls.ts';
import {
	isSlower,
	latenciesOf,
	quantileWords,
	rateLatency,
	stallMs,
	verySlowMs,
	walFsync,
} from '../../analysis/latency.ts';
import { isWalStalled } from '../../analysis/stall.ts';
import { answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/**
 * etcd confirms a write once it is in the WAL on disk: a slow disk slows all writes, a very slow one causes elections.
 * Storage that stalls is fast in between, so a single sync counts if it takes longer than the election timeout.
 */
export default check({
	id: 'etcd/slow-wal-fsync',
	title: 'WAL fsync is slow',
	remedy:
		'Move other workloads off the disk of etcd, or move etcd with its data directory to a dedicated, fast local disk (SSD or NVMe). Stop one member at a time, and only while the cluster tolerates a failure.',
	// Source: etcd's FAQ and mixin.
	severity: 'warning',
	symptomOf: ['slowDisk'],
	needs: ['metrics', 'now'],
	helps: ['alarms', 'serializableReads'],
	params: {
		warnMs: {
			default: 10,
			unit: 'milliseconds',
			description: 'p99 latency that causes a warning',
			source: 'etcd FAQ: p99 should be below 10 ms',
		},
		errorMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'p99 latency in the window that causes an error',
			source: 'etcd mixin alert etcdHighFsyncDurations',
		},
		stallMs: {
			default: stallMs,
			unit: 'milliseconds',
			description: 'Duration from which a single fsync is a stall',
			source: 'The default of --election-timeout',
		},
	},
	*run(facts, { warnMs, errorMs, stallMs: limitMs }) {
		const tooFew = (member: string, count: number, span: string) =>
			t('{0}: only {1} WAL fsyncs {2}.', member, count, span);
		for (const reply of answersOf(facts.metrics).filter(each => isWalStalled(each, facts))) {
			yield {
				message: t(
					'{0}: no WAL fsync has finished in {1}, and raft makes no progress.',
					labelOf(reply),
					formatDuration(reply.answer.windowMs),
				),
				severity: 'error',
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['wal-dir', 'data-dir'], reply),
			};
		}
		const latencies = yield* latenciesOf(facts, walFsync, tooFew);
		const stalling = answersOf(facts.metrics)
			.filter(reply => !isWalStalled(reply, facts))
			.flatMap(reply => findStalls(reply, walFsync, limitMs, facts.now) ?? []);
		for (const stalls of stalling) {
			yield {
				message: describeStalls(stalls, limitMs),
				severity: stalls.isFrequent && stalls.inWindow > 0 ? 'error' : 'warning',
				subject: subjectOf(stalls.reply),
				anchor: etcdFlagAnchor(['wal-dir', 'data-dir'], stalls.reply),
			};
		}
		for (const latency of latencies.filter(each => stalling.every(({ reply }) => reply !== each.reply))) {
			if (isSlower(latency, warnMs)) {
				const { reply, p99, count, meanMs, span } = latency;
				yield {
					message:
						meanMs >= verySlowMs
							? t(
									'{0}: mean WAL fsync latency is {1} (fsyncs {3}: {2}).',
									labelOf(reply),
									formatDuration(meanMs),
									count,
									span,
								)
							: t(
									'{0}: p99 WAL fsync latency is {1} ({2} {2|fsync|fsyncs} {3}).',
									labelOf(reply),
									quantileWords(p99),
									count,
									span,
								),
					severity: rateLatency(latency, errorMs),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['wal-dir', 'data-dir'], reply),
				};
			}
		}
	},
});
