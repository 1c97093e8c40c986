import { check } from '../../../engine/check.ts';
import { called, installed, problemWith } from '../../analysis/problem.ts';
import { quantitiesAt } from '../../analysis/workloads/resources-used.ts';
import { t } from '../../../base/localize.ts';

/** On an overloaded node, the kubelet and etcd respond slowly. */
export default check({
	id: 'kubernetes/node-usage-high',
	title: 'Node CPU or memory usage is high',
	remedy: 'Find the pods or processes with the highest usage, then move or limit them.',
	severity: 'warning',
	needs: ['nodeMetrics', 'nodes'],
	acceptsPartial: true,
	params: {
		cpuPercent: {
			default: 90,
			unit: 'percent',
			description: 'CPU usage as a share of allocatable CPU',
			source: 'popeye uses 80 %; the Quorum default is higher because it is based on a single sample',
		},
		memoryPercent: {
			default: 90,
			unit: 'percent',
			description: 'Memory usage as a share of allocatable memory',
			source: 'popeye uses 80 %; the Quorum default is higher because it is based on a single sample',
		},
	},
	*run({ nodeMetrics, nodes }, { cpuPercent, memoryPercent }) {
		const usage = new Map(
			(yield* installed(nodeMetrics, 'metrics-server')).map(metrics => [metrics.metadata.name, metrics]),
		);
		for (const node of nodes.objects) {
			const used = new Map(quantitiesAt(usage.get(node.metadata.name), 'usage'));
			const given = new Map(quantitiesAt(node, 'status', 'allocatable'));
			for (const [name, limit] of [
				['cpu', cpuPercent],
				['memory', memoryPercent],
			] as const) {
				const percent = ((used.get(name) ?? 0) / (given.get(name) ?? Infinity)) * 100;
				if (percent >= limit) {
					yield problemWith(node, t('{0} uses {1} % of its allocatable {2}.', called(node), Math.floor(percent), name));
				}
			}
		}
	},
});
