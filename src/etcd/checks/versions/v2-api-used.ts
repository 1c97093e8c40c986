import { increasesOf, increaseOf, totalOf, watched, windowWords } from '../../analysis/counters.ts';
import { check } from '../../../engine/check.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** etcd 3.6 has no v2 API, and snapshots do not contain its keys. Only a member that serves it counts its requests. */
export default check({
	id: 'etcd/v2-api-used',
	title: 'Clients still use the v2 API',
	remedy: 'Move these clients and their keys to the v3 API before you upgrade to etcd 3.6.',
	severity: 'warning',
	needs: ['metrics'],
	*run({ metrics }) {
		for (const watch of yield* watched(metrics)) {
			const count = increaseOf(watch, 'etcd_http_received_total');
			// A missing key and a failed comparison are normal responses.
			const failed = increasesOf(watch, 'etcd_http_failed_total').filter(
				({ labels }) => !['404', '412'].includes(labels['code'] ?? ''),
			);
			if (count > 0) {
				const window = windowWords(watch.seconds * 1000);
				yield {
					message: t(
						'{0} got {1} {1|request|requests} to the v2 API {2}, and {3} failed.',
						labelOf(watch.reply),
						count,
						window,
						totalOf(failed),
					),
					subject: subjectOf(watch.reply),
				};
			}
		}
	},
});
