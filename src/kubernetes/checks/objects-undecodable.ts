import { metricsThere } from '../analysis/api-server-metrics.ts';
import { check } from '../../engine/check.ts';
import { samplesOf } from '../../etcd/analysis/counters.ts';
import { flagAnchor } from '../analysis/problem.ts';
import { t } from '../../base/localize.ts';

/** A single object that cannot be decoded makes every list request of its kind fail. */
export default check({
	id: 'kubernetes/objects-undecodable',
	title: 'Stored objects cannot be decoded',
	remedy:
		'Restore the encryption keys that the objects were written with. Delete an object only if it is damaged or its key is lost, and run `quorum snapshot save` first.',
	severity: 'error',
	needs: ['apiServerMetrics'],
	*run({ apiServerMetrics }) {
		yield* metricsThere(apiServerMetrics);
		for (const { labels, value } of samplesOf(apiServerMetrics, 'apiserver_storage_decode_errors_total')) {
			if (value > 0) {
				const { group = '', resource = '?' } = labels;
				yield {
					message: t(
						'The API server failed {0} times to decode stored objects of type {1}.',
						value,
						group === '' ? resource : `${resource}.${group}`,
					),
					subject: { kind: 'cluster' },
					anchor: flagAnchor('kube-apiserver', 'encryption-provider-config', 'etcd-servers'),
				};
			}
		}
	},
});
