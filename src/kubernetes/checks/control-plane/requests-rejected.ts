import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { check } from '../../../engine/check.ts';
import { samplesOf, totalOf } from '../../../etcd/analysis/counters.ts';
import { t } from '../../../base/localize.ts';

/** An overloaded API server rejects requests, and controllers fall behind. */
export default check({
	id: 'kubernetes/requests-rejected',
	title: 'API Priority and Fairness rejects requests',
	remedy: 'Find the client that sends the most requests in the FlowSchema named in the message.',
	severity: 'warning',
	needs: ['apiServerMetrics'],
	params: {
		count: {
			default: 10,
			unit: 'count',
			description: 'Rejected requests per FlowSchema since the API server started',
			source: 'Quorum default: a burst at startup is harmless',
		},
	},
	*run({ apiServerMetrics }, { count }) {
		yield* metricsThere(apiServerMetrics);
		const rejected = samplesOf(apiServerMetrics, 'apiserver_flowcontrol_rejected_requests_total');
		for (const [schema, samples] of Map.groupBy(rejected, ({ labels }) => labels['flow_schema'] ?? '?')) {
			const total = totalOf(samples);
			if (total >= count) {
				yield {
					message: t('The API server has rejected {0} requests of the FlowSchema {1} since it started.', total, schema),
					subject: { kind: 'cluster' },
				};
			}
		}
	},
});
