import type { Facts } from '../../model/facts.ts';
import { itemsOf, textOf, type KubeObject, type Listing } from '../../model/kubernetes.ts';
import { hasControlPlaneRole } from '../../procedures/find-place.ts';
import { addHosts } from '../nodes/hosts-of-cards.ts';
import { maxHosts } from '../nodes/node-hosts.ts';

/** The hosts that the user gave before, and all other nodes. Of a cluster with too many, only the control plane nodes are added. */
export function proposeHosts(known: string, nodes: Listing, facts: Partial<Facts>): string {
	const controlPlanes = nodes.objects.filter(hasControlPlaneRole);
	const workers = nodes.objects.length > maxHosts ? [] : nodes.objects.filter(node => !hasControlPlaneRole(node));
	return addHosts(known, [...controlPlanes, ...workers].map(addressOf), { ...facts, nodes });
}

/** The name of a node often resolves only inside the cluster. */
function addressOf(node: KubeObject): string {
	const internal = itemsOf(node, 'status', 'addresses').find(each => textOf(each, 'type') === 'InternalIP');
	return textOf(internal, 'address') ?? node.metadata.name;
}
