import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { isFastAgain, isSameProcess, slowCallMs, slowCallsIn } from '../../analysis/etcd/etcd-calls.ts';
import { check } from '../../../engine/check.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';

/** Every API request waits for etcd. Above one second, leases are lost. */
export default check({
	id: 'kubernetes/etcd-calls-slow',
	title: 'etcd requests from the API server are slow',
	remedy: 'Check disk latency of the etcd members, and the network to the leader.',
	severity: 'warning',
	needs: ['apiServerMetrics'],
	helps: ['apiServerMetricsLater'],
	params: {
		warnMs: {
			default: slowCallMs,
			unit: 'milliseconds',
			description: 'p99 latency of etcd requests that causes a warning',
			source: 'etcd: reads and writes take less than 100 ms on suitable disks',
		},
		errorMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'p99 latency of etcd requests that causes an error',
			source: 'Kubernetes SLO: 1 s for a request for a single object',
		},
	},
	*run({ apiServerMetrics, apiServerMetricsLater }, { warnMs, errorMs }) {
		yield* metricsThere(apiServerMetrics);
		const isOver = isFastAgain(apiServerMetrics, apiServerMetricsLater, warnMs);
		const isMilder = isFastAgain(apiServerMetrics, apiServerMetricsLater, errorMs);
		const isOnlyPast = apiServerMetricsLater.length > 0 && !isSameProcess(apiServerMetrics, apiServerMetricsLater);
		// The start of a sound cluster is enough for a p99 above the lower limit.
		for (const { operation, p99Ms } of slowCallsIn(apiServerMetrics, isOver ? errorMs : warnMs)) {
			const limit = formatDuration(p99Ms);
			yield {
				message: isOver
					? t(
							'p99 latency of "{0}" requests to etcd is above {1} since the API server started, but recent requests are not slow.',
							operation,
							limit,
						)
					: t('p99 latency of "{0}" requests to etcd is above {1} (since the API server started).', operation, limit),
				severity: isOver || isOnlyPast ? 'info' : p99Ms >= errorMs && !isMilder ? 'error' : 'warning',
				subject: { kind: 'cluster' },
			};
		}
	},
});
