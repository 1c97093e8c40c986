import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { covers } from '../../model/kubernetes.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { dnsServersOf, findDnsPods } from '../../kubernetes/analysis/dns.ts';
import { nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { isFinished, isPodReady, readyPodsOf } from '../../kubernetes/analysis/recovery.ts';
import { podsFaultOf } from '../../kubernetes/analysis/backend-fault.ts';

/**
 * CoreDNS has no ready pod. Applications that crash at the same time keep their findings, because nothing shows that DNS
 * is their reason.
 */
export default cause({
	id: 'kubernetes/dns-down',
	title: 'Cluster DNS is not working',
	isProved: true,
	needs: ['deployments', 'daemonSets', 'pods', 'now'],
	uses: [...dependencyFacts, 'podLogs', 'kubeadmConfig'],
	acceptsPartial: true,
	explains: dependentChecks,
	*find(facts, findings) {
		const servers = dnsServersOf(facts);
		if (servers.some(server => readyPodsOf(server) > 0)) {
			return;
		}
		const pods = findDnsPods(facts.pods).filter(pod => !isFinished(pod) && !pod.metadata.deletionTimestamp);
		const hasAllPods = pods.every(({ metadata }) => covers(facts.pods, metadata.namespace));
		if (servers.length === 0 && (!hasAllPods || pods.some(isPodReady))) {
			return;
		}
		const fault = podsFaultOf(facts, pods, servers);
		if (fault && !fault.isStarting) {
			const { findings: explains, links } = dependentsOf(facts, findings, [...fault.broken, ...servers]);
			yield {
				effect: t('Pods cannot resolve names'),
				because: t('the cluster DNS is down: {0}', fault.reason),
				evidence: [...links, ...fault.evidence],
				action: fault.steps,
				impact: 'workloads',
				layer: 'controllers',
				// Its pods have no fault of their own.
				misses: fault.broken.length === 0 ? pods.map(pod => ({ program: 'kubelet', node: nodeNameOf(pod) ?? '' })) : [],
				...(fault.anchor && { anchor: fault.anchor }),
				explains,
				isSymptom: true,
				followsFrom: ({ id, proposed }) =>
					id === 'kubernetes/component-without-access' &&
					proposed.breaks?.some(each => each.program === 'coredns') === true,
			};
		}
	},
});
