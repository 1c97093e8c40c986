import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { manualCause } from '../../engine/cause.ts';
import { kubectl, manual, type ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { findSuspects } from '../../kubernetes/analysis/applications/container-fault.ts';
import { findCrash } from '../../kubernetes/analysis/applications/exit-faults.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import {
	dnsFacts,
	dnsService,
	findConfiguredDns,
	findWrongDns,
	isSetEverywhere,
	type WrongDns,
} from '../../kubernetes/analysis/dns-of-nodes.ts';
import { kubeletConfigMap } from '../../kubernetes/analysis/kubeadm/kubelet-config-map.ts';
import { nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { onObject } from '../../kubernetes/steps/object-steps.ts';

const wrongAddress = 'kubernetes/address-without-service';

/** The kubelet gives its pods a DNS server that does not exist. It explains the pods on that node that end with a failed lookup. */
export default manualCause({
	id: 'kubernetes/dns-address-wrong',
	title: 'Pods get the wrong DNS address',
	isProved: true,
	needs: ['services', 'pods', 'now'],
	uses: [...dependencyFacts, ...dnsFacts, 'hosts', 'podLogs'],
	acceptsPartial: true,
	explains: [...dependentChecks, wrongAddress],
	*find(facts, findings) {
		for (const [first, ...others] of Map.groupBy(findWrongDns(facts), ({ address }) => address).values()) {
			if (!first) {
				continue;
			}
			const { address, expected, location, isAssumed } = first;
			const all = [first, ...others];
			const [names, nodes] = [new Set(all.map(({ name }) => name)), new Set(all.map(({ node }) => node))];
			const where = namesOf([...names]);
			const suspects = findSuspects(facts).filter(({ pod }) => nodes.has(nodeNameOf(pod)));
			const pods = suspects.filter(suspect => findCrash(suspect, facts)?.needsDns).map(({ pod }) => pod);
			// The files of the nodes can have been changed without the ConfigMap.
			if (isAssumed && suspects.every(({ status }) => status.ready)) {
				continue;
			}
			const own = findings.filter(
				({ check, subject }) =>
					check === wrongAddress &&
					subject.kind === 'object' &&
					(subject.kindName === 'Node' ? names.has(subject.name) : isAssumed && subject.kindName === 'ConfigMap'),
			);
			const check = manual(
				t('First check that clusterDNS is {0} in /var/lib/kubelet/config.yaml on the nodes.', address),
			);
			yield {
				effect: t('New pods on {0} cannot resolve names', where),
				because: t('clusterDNS is {0}, but the Service kube-dns has {1}', address, expected),
				evidence: [
					t('No Service has the address {0}.', address),
					...(isAssumed ? [t('That value is from the ConfigMap kubelet-config. The kubelets were not read.')] : []),
				],
				action: [
					...(isAssumed ? [check] : []),
					...(isSetEverywhere(address, all, facts) ? moveService(address) : moveKubelets(first, where, facts)),
				],
				isProved: !isAssumed,
				impact: 'workloads',
				layer: 'kubelet',
				location,
				explains: [...own, ...dependentsOf(facts, findings, pods).findings],
			};
		}
	},
});

/** No kubelet and no pod has to restart. */
function moveService(address: string): ManualStep[] {
	return [
		manual(
			t(
				'Save the output of this command as kube-dns.yaml. In that file, set clusterIP and clusterIPs to {0}, which the kubelets use.',
				address,
			),
			{
				calls: [onObject('get', dnsService, '--output=yaml')],
			},
		),
		manual(t('Create the Service again from that file, because its address cannot be changed.'), {
			calls: [kubectl('replace', '--force', '-f', 'kube-dns.yaml')],
		}),
	];
}

function moveKubelets({ expected }: WrongDns, where: string, facts: Partial<Facts>): ManualStep[] {
	const inConfigMap = manual(
		t(
			'Also set clusterDNS to {0} in the ConfigMap kubelet-config. kubeadm uses it at each join and upgrade.',
			expected,
		),
		{ calls: [onObject('edit', kubeletConfigMap)] },
	);
	return [
		manual(t('On {0}, set clusterDNS to {1}, and restart the kubelet.', where, expected)),
		...((findConfiguredDns(facts) ?? expected) === expected ? [] : [inConfigMap]),
		manual(t('Then replace the pods that cannot resolve names: a pod keeps the address that it started with.')),
	];
}
