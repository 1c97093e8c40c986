import { countRejections, fewestRejections } from '../../analysis/components/rejected-requests.ts';
import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { check } from '../../../engine/check.ts';
import { isRestarted } from '../../../etcd/analysis/counters.ts';
import { t } from '../../../base/localize.ts';

/** An overloaded API server rejects requests, and controllers fall behind. Rejections before the window are only info. */
export default check({
	id: 'kubernetes/requests-rejected',
	title: 'API Priority and Fairness rejects requests',
	remedy: 'Find the client that sends the most requests in the FlowSchema named in the message.',
	severity: 'warning',
	needs: ['apiServerMetrics'],
	helps: ['apiServerMetricsLater'],
	params: {
		count: {
			default: fewestRejections,
			unit: 'count',
			description: 'Rejected requests per FlowSchema since the API server started',
			source: 'Quorum default: a burst at startup is harmless',
		},
	},
	*run({ apiServerMetrics, apiServerMetricsLater }, { count }) {
		yield* metricsThere(apiServerMetrics);
		const later = countRejections(isRestarted(apiServerMetrics, apiServerMetricsLater) ? [] : apiServerMetricsLater);
		for (const [schema, total] of countRejections(apiServerMetrics)) {
			if (total >= count) {
				yield {
					message: t(
						'The API server has rejected {0} {0|request|requests} of the FlowSchema {1} since it started.',
						total,
						schema,
					),
					severity: (later.get(schema) ?? 0) > total ? 'warning' : 'info',
					subject: { kind: 'cluster' },
				};
			}
		}
	},
});
