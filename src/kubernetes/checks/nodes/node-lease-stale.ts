import { check } from '../../../engine/check.ts';
import { formatRoughly } from '../../../base/rough-duration.ts';
import { isReady } from '../../analysis/nodes.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { findLeaseAge, wasKeptFromRenewing } from '../../analysis/leases.ts';
import { t } from '../../../base/localize.ts';

/** A stale lease is the earliest sign that a node will become NotReady. */
export default check({
	id: 'kubernetes/node-lease-stale',
	title: 'Node is Ready, but its kubelet is not renewing its lease',
	remedy: 'Check the kubelet and the latency of the API server.',
	severity: 'warning',
	symptomOf: ['nodeDown'],
	needs: ['leases', 'nodes', 'now'],
	acceptsPartial: true,
	params: {
		seconds: {
			default: 40,
			unit: 'seconds',
			description: 'Maximum time since the last lease renewal',
			source: 'node-monitor-grace-period was 40 s before Kubernetes 1.32, and the node lease duration is 40 s',
		},
	},
	*run({ leases, nodes, now }, { seconds }) {
		const ages = new Map(
			leases.objects
				.filter(({ metadata }) => metadata.namespace === 'kube-node-lease')
				.map(lease => [lease.metadata.name, findLeaseAge(leases, lease, now)]),
		);
		for (const node of nodes.objects.filter(isReady)) {
			const age = ages.get(node.metadata.name);
			if (age === undefined) {
				yield { unknown: t('No renewed lease found for {0}.', called(node)) };
			} else if (age > seconds * 1000 && wasKeptFromRenewing(leases, age, now)) {
				yield { unknown: t('The lease of {0} is late, but so was that of the controller manager.', called(node)) };
			} else if (age > seconds * 1000) {
				yield problemWith(
					node,
					t('The kubelet of {0} last renewed its lease {1} ago.', called(node), formatRoughly(age)),
				);
			}
		}
	},
});
