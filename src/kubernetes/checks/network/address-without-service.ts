import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { check } from '../../../engine/check.ts';
import { nodeSubject } from '../../../host/analysis/machine.ts';
import { itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import {
	findMissingService,
	findService,
	isFullServiceName,
	listOtherPorts,
	parseAddress,
} from '../../analysis/applications/named-service.ts';
import {
	dnsFacts,
	dnsService,
	findConfiguredDns,
	findLostDnsService,
	findWrongDns,
} from '../../analysis/dns-of-nodes.ts';
import { kubeletConfigMap } from '../../analysis/kubeadm/kubelet-config-map.ts';
import type { Lists } from '../../analysis/lookup.ts';
import { called, subjectOfObject } from '../../analysis/problem.ts';
import { isFinished } from '../../analysis/recovery.ts';
import { perWorkload, type Sight } from '../../analysis/workloads/workloads.ts';

/**
 * Nothing responds at such an address, although all pods can be ready. Quorum compares clusterDNS of the kubelets,
 * and the variables of pods in saved output.
 */
export default check({
	id: 'kubernetes/address-without-service',
	title: 'Setting has an address that no Service has',
	remedy: 'Correct the address or the port in this setting, or in the Service.',
	severity: 'warning',
	needs: ['services', 'pods'],
	uses: ['hosts', 'savedObjects', 'deployments', ...dnsFacts],
	acceptsPartial: true,
	*run(facts) {
		if (!facts.hosts && !facts.savedObjects && !facts.kubeletAccess?.length && !findConfiguredDns(facts)) {
			yield { notApplicable: t('Only hosts, kubelets and saved output show these settings.') };
		}
		const lost = findLostDnsService(facts);
		if (lost) {
			yield {
				message: t('clusterDNS is {0}, but the Service kube-dns does not exist.', lost.address),
				subject: subjectOfObject(dnsService),
				severity: 'error',
			};
		}
		const wrong = findWrongDns(facts);
		for (const { name, address, expected, location } of wrong.filter(({ isAssumed }) => !isAssumed)) {
			yield {
				message: t('clusterDNS on {0} is {1}, but the Service kube-dns has {2}.', name, address, expected),
				subject: nodeSubject({ name }),
				severity: 'error',
				...(location && { location }),
			};
		}
		for (const { address, expected } of wrong.filter(({ isAssumed }) => isAssumed).slice(0, 1)) {
			yield {
				message: t(
					'clusterDNS in the ConfigMap kubelet-config is {0}, but the Service kube-dns has {1}.',
					address,
					expected,
				),
				subject: subjectOfObject(kubeletConfigMap),
			};
		}
		const pods = facts.savedObjects ? facts.pods.objects.filter(pod => !isFinished(pod)) : [];
		for (const { about, label, detail } of perWorkload(pods.flatMap(pod => findWrongAddresses(pod, facts)))) {
			yield { message: t('{0}: {1}', label, detail), ...about };
		}
	},
});

function findWrongAddresses(pod: KubeObject, lists: Lists): Sight[] {
	const variables = itemsOf(pod, 'spec', 'containers').flatMap(container => itemsOf(container, 'env'));
	return variables.flatMap(variable => {
		const name = textOf(variable, 'name') ?? '';
		const detail = describeMistake(name, textOf(variable, 'value') ?? '', pod.metadata.namespace, lists);
		return detail === undefined ? [] : [{ pod, key: name, data: { variable: name }, detail }];
	});
}

/** Charts also name optional Services that are not installed, so a missing one counts only beside a similar name. */
function describeMistake(name: string, value: string, namespace: string | undefined, lists: Lists): string | undefined {
	const address = parseAddress(value);
	if (!address) {
		return undefined;
	}
	const missing = isFullServiceName(address.host) ? findMissingService(address.host, namespace, lists) : undefined;
	if (missing?.similar !== undefined) {
		return t(
			'{0} names the Service {1}, which does not exist. There is a Service {2}.',
			name,
			missing.name,
			missing.similar,
		);
	}
	const service = findService(address.host, namespace, lists);
	const ports = service ? listOtherPorts(service, address.port) : [];
	return service && ports.length > 0
		? t('{0} has port {1}, but {2} has only {3}.', name, address.port, called(service), namesOf(ports))
		: undefined;
}
