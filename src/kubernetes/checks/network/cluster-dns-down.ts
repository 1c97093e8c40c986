import { dnsServersOf } from '../../analysis/dns.ts';
import { readyPodsOf } from '../../analysis/recovery.ts';
import { check } from '../../../engine/check.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { numberOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Without DNS, pods cannot resolve Services. */
export default check({
	id: 'kubernetes/cluster-dns-down',
	title: 'Cluster DNS pods are not ready',
	remedy: 'Check the logs of the CoreDNS pods. "Loop" means that CoreDNS forwards queries to itself.',
	severity: 'error',
	symptomOf: ['spreading'],
	needs: ['deployments', 'daemonSets'],
	acceptsPartial: true,
	*run({ deployments, daemonSets }) {
		const servers = dnsServersOf({ deployments, daemonSets });
		const isDown = servers.every(server => readyPodsOf(server) === 0);
		if (servers.length === 0) {
			yield { notApplicable: t('No CoreDNS or kube-dns found in kube-system.') };
		}
		for (const server of servers) {
			const ready = readyPodsOf(server);
			const wanted = numberOf(server, 'spec', 'replicas') ?? numberOf(server, 'status', 'desiredNumberScheduled') ?? 1;
			if (isDown || ready < wanted) {
				yield problemWith(server, t('{0} has {1} of {2} {2|pod|pods} ready.', called(server), ready, wanted), {
					severity: ready === 0 ? 'error' : 'warning',
				});
			}
		}
	},
});
