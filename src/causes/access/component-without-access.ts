import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { describeDenial, restoreRole } from '../../logs/denial.ts';
import { nameFault } from '../../logs/fault-names.ts';
import { withoutFields } from '../../logs/logged-errors.ts';
import { kubectl, manual, type ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { findLostAccess, type LostAccess } from '../../kubernetes/analysis/components/lost-access.ts';
import { runningLogFacts } from '../../kubernetes/analysis/components/running-logs.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { dnsServersOf } from '../../kubernetes/analysis/dns.ts';
import { roleRepairFacts } from '../../kubernetes/analysis/roles/role-repair.ts';
import { deploymentsWithoutPods } from '../../kubernetes/analysis/workloads/silent-workloads.ts';

const ownChecks = ['kubernetes/api-access-fails', 'host/error-recurs'] as const;

/** kube-proxy, CoreDNS or a built-in controller runs, but its log shows that it is denied, or does not reach the API server. */
export default cause({
	id: 'kubernetes/component-without-access',
	title: 'Controller or add-on has no access to the API server',
	needs: ['now'],
	uses: [...dependencyFacts, ...runningLogFacts, ...roleRepairFacts],
	acceptsPartial: true,
	explains: [...dependentChecks, ...ownChecks],
	*find(facts, findings) {
		const signs = findings.filter(({ check }) => ownChecks.some(id => id === check));
		const all = signs.length > 0 ? findLostAccess(facts) : [];
		for (const [program, alike] of Map.groupBy(all, ({ log }) => log.program)) {
			const [first] = alike;
			const own = signs.filter(({ data }) => data?.['component'] === program);
			if (!first || own.length === 0) {
				continue;
			}
			const { error, denial } = first;
			// CoreDNS reaches the API server through a Service.
			const needsProxy = program === 'coredns' && !denial;
			const fault = denial ? 'permission-denied' : error.reason && nameFault(error.reason)?.fault;
			yield {
				variant: { fault },
				about: program,
				effect: describeEffect(first, namesOf(alike.map(({ log }) => log.node))),
				because: denial
					? describeDenial(denial)
					: (error.reason?.because ?? t('{0} gets no objects from the API server', program)),
				evidence: [wholeMessage(withoutFields(error.line))],
				action: [denial ? restoreRole(denial) : checkPath(program)],
				impact: 'workloads',
				breaks: alike.map(({ log }) => ({ program, node: log.node })),
				layer: program === 'kube-proxy' ? 'kubelet' : 'controllers',
				explains: [...own, ...dependentsOf(facts, findings, listBroken(alike, facts)).findings],
				followsFrom: other =>
					needsProxy &&
					(other.id === 'kubernetes/pod-network-down' ||
						other.findings.some(({ data }) => data?.['component'] === 'kube-proxy')),
			};
		}
	},
});

function describeEffect({ log, denial }: LostAccess, nodes: string): string {
	switch (log.program) {
		case 'kube-proxy':
			return t('Services are not updated on {0}', nodes);
		case 'coredns':
			return t('CoreDNS on {0} does not learn the names of Services', nodes);
		default:
			return t('{0} is not working', denial?.user.split(':').at(-1) ?? log.program);
	}
}

function listBroken(alike: readonly LostAccess[], facts: Partial<Facts> & Pick<Facts, 'now'>): KubeObject[] {
	return alike.flatMap(({ log: { program, pod }, denial }) => {
		if (program === 'kube-controller-manager') {
			const createsPods = /:(?:deployment|replicaset)-controller$/.test(denial?.role ?? '');
			return createsPods ? deploymentsWithoutPods(facts, facts.now) : [];
		}
		return [...(pod ? [pod] : []), ...(program === 'coredns' ? dnsServersOf(facts) : [])];
	});
}

function checkPath(program: string): ManualStep {
	if (program === 'coredns') {
		const text = t('Check kube-proxy and the pod network of its node, and the endpoints of the Service kubernetes.');
		return manual(text, { calls: [kubectl('--namespace=default', 'get', 'endpointslice', 'kubernetes')] });
	}
	const text = t(
		'Check the server and the credentials in the kubeconfig of kube-proxy. kubeadm keeps it in this ConfigMap. After a correction, replace its pods.',
	);
	return manual(text, {
		calls: [kubectl('--namespace=kube-system', 'get', 'configmap', 'kube-proxy', '--output=yaml')],
	});
}
