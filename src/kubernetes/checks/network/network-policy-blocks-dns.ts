import { check, pause } from '../../../engine/check.ts';
import { findDnsPods } from '../../analysis/dns.ts';
import { lookUp, type Lists } from '../../analysis/lookup.ts';
import { isPolicyKind } from '../../analysis/managers/custom-resources.ts';
import { declaredPortsOf } from '../../analysis/applications/container-fault.ts';
import { usesPodNetwork } from '../../analysis/pod-network.ts';
import { containersOf } from '../../analysis/pods.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { isFinished } from '../../analysis/recovery.ts';
import { inNamespace, podsSelected } from '../../analysis/selectors.ts';
import { groupOf } from '../../../model/anchor.ts';
import {
	covers,
	coversInDetail,
	fieldOf,
	isWhole,
	itemsOf,
	numberOf,
	textOf,
	type Json,
	type KubeObject,
	type Listing,
} from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Where a policy must allow queries to go. It applies to the port of the pods, not to that of their Service. */
interface Dns {
	readonly namespace: string;
	readonly ports: readonly [number, ...number[]];
}

const openShiftDns: Dns = { namespace: 'openshift-dns', ports: [5353] };

/** DNS lookups time out, which looks like a broken Service. */
export default check({
	id: 'kubernetes/network-policy-blocks-dns',
	title: 'NetworkPolicy blocks DNS queries',
	remedy: 'Allow egress to kube-system on port 53 over UDP and TCP.',
	severity: 'warning',
	needs: ['networkPolicies', 'pods'],
	uses: ['services', 'customResources'],
	acceptsPartial: true,
	*run(facts, _params, at) {
		const { networkPolicies, pods, customResources } = facts;
		const dns = at.kind === 'openshift' ? openShiftDns : findDns(facts, pods);
		const hasUnreadPolicies = !covers(customResources) && pods.objects.some(isPolicyAgent);
		for (const policy of networkPolicies.objects.filter(each => limitsEgress(each) && !allowsDns(each, dns))) {
			yield pause;
			const { namespace } = policy.metadata;
			const isKnown = isWhole(policy) && coversInDetail(networkPolicies, namespace);
			const blocked = isKnown ? listBlocked(policy, networkPolicies, pods, dns) : [];
			if (blocked.length === 0) {
				continue;
			}
			const other = customResources?.objects.find(
				({ apiVersion, kind, metadata }) =>
					isPolicyKind(groupOf(apiVersion), kind) && (metadata.namespace ?? namespace) === namespace,
			);
			if (other) {
				yield { unknown: t('{0} allows no DNS queries, but {1} may allow them.', called(policy), called(other)) };
				continue;
			}
			const message = hasUnreadPolicies
				? t(
						'{0} blocks DNS queries from {1} {1|pod|pods}, unless a policy of the network plugin allows them.',
						called(policy),
						blocked.length,
					)
				: t('{0} blocks DNS queries from {1} {1|pod|pods}.', called(policy), blocked.length);
			const remedy = t('Allow egress to {0} on port {1} over UDP and TCP.', dns.namespace, dns.ports[0]);
			yield problemWith(policy, message, { remedy });
		}
	},
});

function findDns(lists: Lists, pods: Listing): Dns {
	if (inNamespace(pods.objects, openShiftDns.namespace).length > 0) {
		return openShiftDns;
	}
	const service = lookUp(lists, { kind: 'Service', namespace: 'kube-system', name: 'kube-dns' });
	const port = itemsOf(service, 'spec', 'ports').find(each => numberOf(each, 'port') === 53);
	const declared = findDnsPods(pods).flatMap(pod => containersOf(pod.spec).flatMap(declaredPortsOf));
	const named = declared.find(({ name }) => name === (textOf(port, 'targetPort') ?? 'dns'));
	// A cache on the node listens on port 53.
	return { namespace: 'kube-system', ports: [numberOf(port, 'targetPort') ?? named?.number ?? 53, 53] };
}

function isPolicyAgent({ metadata }: KubeObject): boolean {
	return /^(?:cilium|calico-node|canal|antrea-agent)$/.test(
		metadata.labels?.['k8s-app'] ?? metadata.labels?.['component'] ?? '',
	);
}

function limitsEgress(policy: KubeObject): boolean {
	return itemsOf(policy, 'spec', 'policyTypes').includes('Egress');
}

/** The pods of a policy that no other policy allows DNS. An empty selector matches every pod of the namespace. */
function listBlocked(policy: KubeObject, policies: Listing, pods: Listing, dns: Dns): KubeObject[] {
	const { namespace } = policy.metadata;
	const podsOf = (each: KubeObject) => podsSelected(pods.objects, namespace, fieldOf(each, 'spec', 'podSelector'));
	const allowing = inNamespace(policies.objects, namespace).filter(each => limitsEgress(each) && allowsDns(each, dns));
	const allowed = new Set(allowing.flatMap(podsOf));
	return podsOf(policy).filter(pod => !allowed.has(pod) && usesPodNetwork(pod) && !isFinished(pod));
}

/** A rule without ports or with that of DNS. Its destinations only show that it was written for OpenShift. */
function allowsDns(policy: KubeObject, dns: Dns): boolean {
	return itemsOf(policy, 'spec', 'egress').some(rule => {
		const isForOpenShift = itemsOf(rule, 'to').some(
			peer =>
				textOf(peer, 'namespaceSelector', 'matchLabels', 'kubernetes.io/metadata.name') === openShiftDns.namespace,
		);
		const [ports, wanted] = [itemsOf(rule, 'ports'), [...dns.ports, ...(isForOpenShift ? openShiftDns.ports : [])]];
		return ports.length === 0 || ports.some(port => wanted.some(number => includesPort(port, number)));
	});
}

function includesPort(port: Json, number: number): boolean {
	const first = fieldOf(port, 'port');
	return (
		first === undefined ||
		first === 'dns' ||
		(Number(first) <= number && number <= (numberOf(port, 'endPort') ?? Number(first)))
	);
}
