import { contains, overlap, parseAddress, parseSubnet } from '../../../base/formats/ip.ts';
import { machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Route } from '../../../model/host.ts';
import { textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { isReady } from '../nodes.ts';
import { usesPodNetwork } from '../pod-network.ts';
import { nodeNameOf } from '../pods.ts';
import { isOlder } from '../time.ts';

/** The pods of another node, to which a host has no route. */
export interface MissingRoute {
	readonly machine: Machine;
	readonly node: string;
	readonly range: string;
	/** The route that another host has to the pods of some node. */
	readonly example: Route & { readonly host: string };
}

/** A network plugin adds the routes to a new node within seconds. Quorum default. */
const joiningMs = 120_000;

/**
 * Only if another host shows that this cluster has a route for the range of each node. Other network plugins have ranges of their
 * own, and in a cloud, the default route leads to all pods.
 */
export function findMissingRoutes({
	hosts,
	nodes,
	pods,
	now,
}: Pick<Facts, 'hosts' | 'nodes' | 'pods' | 'now'>): MissingRoute[] {
	const ranges = nodes.objects.flatMap(node => {
		const range = textOf(node, 'spec', 'podCIDR') ?? '';
		const isSettled = isReady(node) && isOlder(now, node.metadata.creationTimestamp, joiningMs);
		return isSettled && /^[\d./]+$/.test(range) ? [{ node: node.metadata.name, range }] : [];
	});
	if (!hasAddressesFrom(ranges, pods.objects)) {
		return [];
	}
	const machines = machinesOf(hosts).filter(({ state }) => ranges.some(({ node }) => node === state.nodeName));
	const listOthers = ({ state }: Machine) => ranges.filter(({ node }) => node !== state.nodeName);
	const examples = machines.flatMap(machine =>
		(machine.state.routes ?? [])
			.filter(({ to, via }) => via !== undefined && listOthers(machine).some(({ range }) => range === to))
			.slice(0, 1)
			.map(route => ({ ...route, host: machine.name })),
	);
	return machines.flatMap(machine => {
		const { routes } = machine.state;
		const lacking = routes
			? listOthers(machine).filter(({ range }) => !routes.some(route => leadsTo(route, range)))
			: [];
		return lacking.flatMap(({ node, range }) => {
			// A node to which no host has a route can be reached in another way.
			const knows = ({ state }: Machine): boolean =>
				state.nodeName === node || (state.routes ?? []).some(({ to }) => to === range);
			const example = examples.find(({ host }) => machines.some(other => other.name === host && knows(other)));
			return example ? [{ node, range, machine, example }] : [];
		});
	});
}

/** A node has a range even if the network plugin takes its addresses from elsewhere. */
function hasAddressesFrom(
	ranges: readonly Pick<MissingRoute, 'node' | 'range'>[],
	pods: readonly KubeObject[],
): boolean {
	const subnets = new Map(ranges.map(({ node, range }) => [node, parseSubnet(range)]));
	return pods.filter(usesPodNetwork).every(pod => {
		const [subnet, address] = [subnets.get(nodeNameOf(pod) ?? ''), parseAddress(textOf(pod, 'status', 'podIP') ?? '')];
		return !subnet || !address || contains(subnet, address);
	});
}

function leadsTo({ to, refusal }: Route, range: string): boolean {
	const [target, pods] = [parseSubnet(to), parseSubnet(range)];
	return !refusal && target !== undefined && pods !== undefined && overlap(target, pods);
}
