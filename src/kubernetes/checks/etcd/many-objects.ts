import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { check } from '../../../engine/check.ts';
import { samplesOf } from '../../../etcd/analysis/counters.ts';
import { t } from '../../../base/localize.ts';

/** A resource with very many objects fills etcd, and each list request uses much memory of the API server. */
export default check({
	id: 'kubernetes/many-objects',
	title: 'High number of objects of one resource type',
	remedy: 'Find the client or controller that creates the objects, and make it delete those it no longer needs.',
	severity: 'warning',
	needs: ['apiServerMetrics'],
	params: {
		warnCount: {
			default: 10_000,
			unit: 'count',
			description: 'Number of objects of one resource type that causes a warning',
			source: 'Quorum default: large clusters have this many pods, and few have more objects of any other type',
		},
		errorCount: {
			default: 100_000,
			unit: 'count',
			description: 'Number of objects of one resource type that causes an error',
			source: 'Quorum default: Kubernetes is tested with up to 150,000 pods',
		},
	},
	*run({ apiServerMetrics }, { warnCount, errorCount }) {
		yield* metricsThere(apiServerMetrics);
		const counts = ['apiserver_resource_objects', 'apiserver_storage_objects']
			.map(name => samplesOf(apiServerMetrics, name))
			.find(samples => samples.length > 0);
		if (counts === undefined) {
			yield { unknown: t('The API server does not report object counts.') };
			return;
		}
		for (const { labels, value } of counts) {
			const { group = '', resource = '?' } = labels;
			// Events expire and have their own check.
			if (value >= warnCount && resource.split('.')[0] !== 'events') {
				yield {
					message: t(
						'The cluster stores {0} {0|object|objects} of type {1}.',
						value,
						group === '' ? resource : `${resource}.${group}`,
					),
					severity: value >= errorCount ? 'error' : 'warning',
					subject: { kind: 'cluster' },
				};
			}
		}
	},
});
