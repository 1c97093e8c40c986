import { countAbove, countOf } from '../../../etcd/analysis/histogram.ts';
import { timeSpentOn, walFsync } from '../../../etcd/analysis/latency.ts';
import type { Facts } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { areCallsSlow, findRecentCalls, slowCallMs, slowCallsIn } from '../../analysis/etcd/etcd-calls.ts';
import { check } from '../../../engine/check.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { onControlPlane } from '../../../procedures/node-remedies.ts';

/** Every API request waits for etcd. Above one second, leases are lost. */
export default check({
	id: 'kubernetes/etcd-calls-slow',
	title: 'etcd requests from the API server are slow',
	remedy: onControlPlane('Check disk latency of the etcd members, and the network to the leader.'),
	severity: 'warning',
	needs: ['apiServerMetrics'],
	helps: ['apiServerMetricsLater'],
	uses: ['metrics'],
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
	*run({ apiServerMetrics, apiServerMetricsLater, metrics = [] }, { warnMs, errorMs }) {
		yield* metricsThere(apiServerMetrics);
		const recent = findRecentCalls(apiServerMetrics, apiServerMetricsLater);
		const limitMs = recent && [errorMs, warnMs].find(each => areCallsSlow(recent, each));
		if (recent && limitMs !== undefined) {
			yield {
				message: t(
					'{0} of the last {1} {1|request|requests} to etcd took more than {2}.',
					countAbove(recent, limitMs / 1000),
					countOf(recent),
					formatDuration(limitMs),
				),
				...(hasFastDisks(metrics) && { remedy: describeCpuRemedy(metrics.length) }),
				// Two requests of a short window are too few for an error.
				severity: limitMs === errorMs && slowCallsIn(apiServerMetricsLater, errorMs).length > 0 ? 'error' : 'warning',
				subject: { kind: 'cluster' },
			};
			return;
		}
		const isOver = recent !== undefined;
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
				severity: 'info',
				subject: { kind: 'cluster' },
			};
		}
	},
});

/** Source: etcd recommends a WAL fsync below 10 ms. The mean must be well below that. */
const fastFsyncMs = 5;

function hasFastDisks(metrics: Facts['metrics']): boolean {
	const means = answersOf(metrics).map(reply => timeSpentOn(reply, walFsync).meanMs);
	return means.length > 0 && means.length === metrics.length && means.every(ms => ms > 0 && ms < fastFsyncMs);
}

function describeCpuRemedy(members: number): string {
	return members === 1
		? t('WAL fsync is fast. Check the CPU load of the control plane node.')
		: t('WAL fsync is fast. Check the CPU load of the control plane nodes, then the network to the leader.');
}
