import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { samplesOf } from '../../analysis/counters.ts';
import type { MetricsWindow } from '../../../model/facts.ts';
import { answered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const name = 'etcd_disk_defrag_inflight';

/** A member does not respond during a defragmentation. Two at the same time can cause quorum loss. */
export default check({
	id: 'etcd/defragmentation-running',
	title: 'Defragmentation is in progress',
	remedy: 'Wait until it finishes. Do not restart or defragment another member before that.',
	severity: 'info',
	needs: ['metrics'],
	*run({ metrics }) {
		const running: Answered<MetricsWindow>[] = [];
		for (const reply of yield* answered(metrics, 'metrics')) {
			const values = [reply.answer.first, reply.answer.second ?? []].flatMap(samples => samplesOf(samples, name));
			if (values.length === 0) {
				yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), name) };
			} else if (values.some(({ value }) => value > 0)) {
				running.push(reply);
			}
		}
		for (const reply of running) {
			yield {
				message: t('{0} is being defragmented and responds slowly or not at all.', labelOf(reply)),
				severity: running.length > 1 ? 'warning' : 'info',
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['data-dir'], reply),
			};
		}
	},
});
