import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { newestOf, sinceStartWords } from '../../analysis/counters.ts';
import type { MetricsWindow } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { countAbove, countOf, histogramsOf } from '../../analysis/histogram.ts';
import { answered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { rateSlowEvents } from '../../analysis/history/rare-events.ts';

/**
 * A slow snapshot keeps the disk busy while it is written, and delays the member that receives it. Snapshots are too
 * rare for a short window, so all since the start of the process are judged, except the slowest 1 %.
 * Those before the window are only info.
 */
export default check({
	id: 'etcd/slow-snapshot',
	title: 'Saving or receiving snapshots is slow',
	remedy: 'Check disk latency, the network to the leader, and the database size.',
	severity: 'warning',
	needs: ['metrics', 'now'],
	params: {
		receiveMs: {
			default: 25_600,
			unit: 'milliseconds',
			description: 'Maximum time to receive and save the database of the leader',
			source: 'etcd logs transfers above 30 s; this is the next lower bucket of its histogram',
		},
		saveMs: {
			default: 1024,
			unit: 'milliseconds',
			description: 'Maximum fsync latency of a snapshot file',
			source: 'etcd logs fsyncs above 1 s; this is the nearest bucket of its histogram',
		},
	},
	*run({ metrics, now }, { receiveMs, saveMs }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const since = sinceStartWords(reply.answer.first, now);
			yield* judgeDurations(reply, 'etcd_snap_db_save_total_duration_seconds', receiveMs, (slow, count) =>
				t(
					'{0}: {1} of {2} {2|snapshot|snapshots} {1|was|were} slow to receive {3}.',
					labelOf(reply),
					slow,
					count,
					since,
				),
			);
			yield* judgeDurations(reply, 'etcd_snap_fsync_duration_seconds', saveMs, (slow, count) =>
				t('{0}: {1} of {2} snapshot file fsyncs were slow {3}.', labelOf(reply), slow, count, since),
			);
		}
	},
});

function* judgeDurations(
	reply: Answered<MetricsWindow>,
	family: string,
	limitMs: number,
	describe: (slow: number, count: number) => string,
): Generator<Outcome> {
	const [histogram] = histogramsOf(newestOf(reply), family);
	if (!histogram) {
		yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), family) };
		return;
	}
	const slow = countAbove(histogram, limitMs / 1000);
	if (slow > countOf(histogram) / 100) {
		yield {
			message: describe(slow, countOf(histogram)),
			severity: rateSlowEvents(reply, family, limitMs / 1000),
			subject: subjectOf(reply),
			anchor: etcdFlagAnchor(['data-dir'], reply),
		};
	}
}
