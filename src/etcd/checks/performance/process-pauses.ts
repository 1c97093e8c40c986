import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { pausesOf } from '../../analysis/pauses.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';

/**
 * While its process does not run, a member serves no client and sends no heartbeat. Its own metrics do not show this, so
 * Quorum sends it a request that needs no disk and no peer 20 times per second.
 */
export default check({
	id: 'etcd/process-pauses',
	title: 'Member process keeps pausing',
	remedy: 'Check the CPU limit of etcd, and the load, steal time and swapping of its host (`vmstat 1`).',
	severity: 'warning',
	needs: ['pauses'],
	params: {
		warnPercent: {
			default: 25,
			unit: 'percent',
			description: 'Share of the window in pauses of at least 200 ms that causes a warning',
			source: 'Quorum default: a busy host delays a process only now and then',
		},
		warnMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'Length of a single pause that causes a warning. Shorter pauses must add up to it.',
			source: 'Default of --election-timeout',
		},
	},
	*run({ pauses }, { warnPercent, warnMs }) {
		for (const reply of yield* answered(pauses, 'pauses')) {
			const { count, totalMs, longestMs } = pausesOf(reply.answer);
			const { watchedMs } = reply.answer;
			if (count > 0 && (longestMs >= warnMs || totalMs >= Math.max(warnMs, (watchedMs * warnPercent) / 100))) {
				yield {
					message: t(
						'{0} was unresponsive for {1} out of {2}, up to {3} at a time, while its host accepted connections.',
						labelOf(reply),
						...[totalMs, watchedMs, longestMs].map(ms => formatDuration(ms)),
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['name'], reply),
				};
			}
		}
	},
});
