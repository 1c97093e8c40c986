import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { newestOf, sinceStartWords } from '../../analysis/counters.ts';
import { countAbove, countOf, histogramsOf } from '../../analysis/histogram.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { rateSlowEvents } from '../../analysis/history/rare-events.ts';

const family = 'etcd_debugging_mvcc_db_compaction_total_duration_milliseconds';

/** A slow compaction delays reads and writes. Compactions are rare, so all since the start of the process are judged. Those before the window are only info. */
export default check({
	id: 'etcd/slow-compaction',
	title: 'Compaction is slow',
	remedy:
		'Check disk latency, and compact more often so that each compaction has less to do. Compaction permanently deletes older values of keys.',
	severity: 'warning',
	needs: ['metrics', 'now'],
	params: {
		warnMs: {
			default: 12_800,
			unit: 'milliseconds',
			description: 'Maximum duration of a compaction',
			source: 'Quorum default: 10 s, rounded up to the next bucket of the etcd histogram',
		},
	},
	*run({ metrics, now }, { warnMs }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const [histogram] = histogramsOf(newestOf(reply), family);
			if (!histogram) {
				yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), family) };
				continue;
			}
			const [slow, count] = [countAbove(histogram, warnMs), countOf(histogram)];
			if (slow > count / 100) {
				const since = sinceStartWords(newestOf(reply), now);
				yield {
					message: t(
						'{0}: {1} of {2} {2|compaction|compactions} {1|was|were} slow {3}.',
						labelOf(reply),
						slow,
						count,
						since,
					),
					severity: rateSlowEvents(reply, family, warnMs),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['auto-compaction-retention'], reply),
				};
			}
		}
	},
});
