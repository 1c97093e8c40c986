import { containersOf } from '../pods.ts';
import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { jsonEntriesOf, itemsOf, textOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';
import { memoize } from '../../../base/memoize.ts';

/** `requestsOf` and `devicesOf`, cached: a watched pod stays the same object until it changes. */
export const readResources = memoize((pod: KubeObject) => ({
	requests: requestsOf(pod['spec']),
	devices: devicesOf(pod['spec']),
}));

/** Effective requests of a pod: its containers and sidecars, or the largest init container if that needs more, and its overhead. */
function requestsOf(spec: Json | undefined): ReadonlyMap<string, number> {
	const total = new Map<string, number>();
	const add = (amounts: readonly (readonly [string, number])[]): void =>
		amounts.forEach(([name, amount]) => total.set(name, (total.get(name) ?? 0) + amount));
	const peaks: (readonly [string, number])[] = [];
	for (const container of itemsOf(spec, 'initContainers')) {
		if (textOf(container, 'restartPolicy') === 'Always') {
			add(amountsOf(container));
		} else {
			// It runs beside the sidecars that have started before it.
			peaks.push(...amountsOf(container).map(([name, amount]) => [name, amount + (total.get(name) ?? 0)] as const));
		}
	}
	add(itemsOf(spec, 'containers').flatMap(amountsOf));
	for (const [name, amount] of [...peaks, ...quantitiesAt(spec, 'resources', 'requests')]) {
		total.set(name, Math.max(total.get(name) ?? 0, amount));
	}
	add(quantitiesAt(spec, 'overhead'));
	return total;
}

function amountsOf(container: Json): (readonly [string, number])[] {
	const requested = quantitiesAt(container, 'resources', 'requests');
	// For extended resources, a limit implies a request; for others the API server has already set it.
	const implied = quantitiesAt(container, 'resources', 'limits').filter(
		([name]) => isExtended(name) && !requested.some(([each]) => each === name),
	);
	return [...requested, ...implied];
}

/** Names of the extended resources that a pod requests. */
function devicesOf(spec: Json | undefined): string[] {
	return containersOf(spec)
		.flatMap(container => [
			...jsonEntriesOf(container, 'resources', 'limits'),
			...jsonEntriesOf(container, 'resources', 'requests'),
		])
		.flatMap(([name]) => (isExtended(name) ? [name] : []));
}

export function quantitiesAt(
	value: Json | KubeObject | undefined,
	...path: readonly string[]
): (readonly [string, number])[] {
	return jsonEntriesOf(value, ...path).flatMap(([name, text]) => {
		const amount = typeof text === 'string' || typeof text === 'number' ? parseQuantity(text) : undefined;
		return amount === undefined ? [] : [[name, amount] as const];
	});
}

/** Resources of device plugins, such as `nvidia.com/gpu`. */
export function isExtended(name: string): boolean {
	return (
		name.includes('/') &&
		!name.startsWith('kubernetes.io/') &&
		!/^(?:requests\.|attachable-volumes|hugepages)/.test(name)
	);
}
