import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual } from '../../model/action.ts';
import { findSuspects } from '../../kubernetes/analysis/applications/container-fault.ts';
import { findCrash } from '../../kubernetes/analysis/applications/exit-faults.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { dnsFacts, dnsService, findLostDnsService } from '../../kubernetes/analysis/dns-of-nodes.ts';
import { onObject } from '../../kubernetes/steps/object-steps.ts';

const wrongAddress = 'kubernetes/address-without-service';

/** CoreDNS is installed, but the Service through which pods reach it was deleted. It explains the pods that end with a failed lookup. */
export default manualCause({
	id: 'kubernetes/dns-service-missing',
	title: 'Service of the cluster DNS is missing',
	needs: ['services', 'pods', 'deployments', 'now'],
	uses: [...dependencyFacts, ...dnsFacts, 'hosts', 'podLogs'],
	acceptsPartial: true,
	explains: [...dependentChecks, wrongAddress],
	*find(facts, findings) {
		const lost = findLostDnsService(facts);
		if (!lost) {
			return;
		}
		const { address, server } = lost;
		const pods = findSuspects(facts)
			.filter(suspect => findCrash(suspect, facts)?.needsDns)
			.map(({ pod }) => pod);
		const own = findings.filter(
			({ check, subject }) => check === wrongAddress && subject.kind === 'object' && subject.name === dnsService.name,
		);
		const expose = onObject('expose', server, `--name=${dnsService.name}`, `--cluster-ip=${address}`);
		yield {
			effect: t('Pods cannot resolve names'),
			because: t('the Service kube-system/kube-dns does not exist'),
			evidence: [t('No Service has the address {0}.', address)],
			action: [
				manual(t('Create it again with the address that the pods use. It needs port 53 for both UDP and TCP.'), {
					calls: [expose, onObject('get', dnsService)],
				}),
			],
			impact: 'workloads',
			layer: 'controllers',
			explains: [...own, ...dependentsOf(facts, findings, pods).findings],
		};
	},
});
