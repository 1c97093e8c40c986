import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import { answersOf } from '../../../model/reply.ts';
import { newestOf, sampleValue } from '../../../etcd/analysis/counters.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { findClient } from '../../../etcd/steps/client-steps.ts';

/** A client reads its watch events too slowly, so etcd must keep them. */
export default manualCause({
	id: 'etcd/watcher-behind',
	title: 'Client is not keeping up with its watches',
	needs: ['metrics'],
	explains: ['etcd/slow-watchers'],
	isFallback: true,
	*find({ metrics }, findings) {
		for (const reply of answersOf(metrics)) {
			const count = (name: string) => sampleValue(newestOf(reply), name) ?? 0;
			yield {
				effect: t('Watchers of {0} get their events late', nameOf(reply)),
				because: t(
					'a client reads them too slowly (slow watchers: {0}, pending events: {1})',
					count('etcd_debugging_mvcc_slow_watcher_total'),
					count('etcd_debugging_mvcc_pending_events_total'),
				),
				evidence: [],
				action: [
					findClient(reply),
					manual(
						t(
							'Its connection has a full send queue or no traffic. Restart this client, give it more CPU, or make it watch fewer keys.',
						),
					),
				],
				impact: 'load',
				explains: findingsAbout(findings, [reply]),
			};
		}
	},
});
