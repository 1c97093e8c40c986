import { formatBytes } from '../../../base/bytes.ts';
import { goNumber } from '../../../base/formats/go-values.ts';
import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { findPodsOnNode } from '../../../kubernetes/analysis/pods.ts';
import { isFinished } from '../../../kubernetes/analysis/recovery.ts';
import { quantitiesAt, readResources } from '../../../kubernetes/analysis/workloads/resources-used.ts';
import type { Facts } from '../../../model/facts.ts';
import { numberOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { splitList, type EditedSettings, type SettingValues } from './edited-settings.ts';
import { readKubeletMap, readThresholds } from './kubelet-values.ts';

// A kubelet admits all its pods again at each start, and ends those that no longer fit. Source: "Reserve Compute Resources for
// System Daemons" in the Kubernetes documentation.

const resources = ['cpu', 'memory', 'ephemeral-storage', 'pods'] as const;
type Resource = (typeof resources)[number];

/** By resource, in cores, bytes or pods. */
type Capacity = ReadonlyMap<string, number>;

const signals: Partial<Record<Resource, string>> = {
	memory: 'memory.available',
	'ephemeral-storage': 'nodefs.available',
};

const reservations = [
	{ flag: '--kube-reserved', field: 'kubeReserved' },
	{ flag: '--system-reserved', field: 'systemReserved' },
] as const;

/** Stands in for a node that was not read: only the direction of a change counts then. */
const someCapacity: Capacity = new Map([
	['cpu', 4],
	['memory', 2 ** 34],
	['ephemeral-storage', 2 ** 37],
]);

export interface NodeLoad {
	readonly node: KubeObject;
	/** Those that hold resources. */
	readonly pods: readonly KubeObject[];
}

/** Undefined unless the diagnosis has read the node and all pods. */
export function findNodeLoad(name: string | undefined, { nodes, pods }: Partial<Facts>): NodeLoad | undefined {
	const node = nodes?.objects.find(({ metadata }) => metadata.name === name);
	if (!node || !pods || pods.partial || quantitiesAt(node, 'status', 'capacity').length === 0) {
		return undefined;
	}
	return { node, pods: findPodsOnNode(pods.objects, node.metadata.name).filter(pod => !isFinished(pod)) };
}

/** Whether a kubelet offers less of a resource to its pods afterward. */
export function offersLess(settings: EditedSettings): boolean {
	return listShrinking(settings, someCapacity).length > 0;
}

/** Why the pods of a node do not fit with the new settings of its kubelet, and which values work. Undefined if they fit. */
export function findRoomObstacle(settings: EditedSettings, load: NodeLoad): string | undefined {
	const capacity = new Map(quantitiesAt(load.node, 'status', 'capacity'));
	const lines = listShrinking(settings, capacity).flatMap(resource =>
		describeShortage(resource, settings.after, capacity, load),
	);
	return lines.length > 0 ? lines.join('\n') : undefined;
}

function listShrinking({ component, before, after }: EditedSettings, capacity: Capacity): Resource[] {
	const shrinks = (resource: Resource): boolean =>
		findAllocatable(resource, after, capacity) < findAllocatable(resource, before, capacity);
	return component === 'kubelet' ? resources.filter(shrinks) : [];
}

/** NaN for an invalid value. */
function findAllocatable(resource: Resource, values: SettingValues, capacity: Capacity): number {
	const total = capacity.get(resource) ?? 0;
	if (resource === 'pods') {
		const perCore = goNumber(values.get('--pods-per-core') ?? values.get('podsPerCore')) || Infinity;
		const most = goNumber(values.get('--max-pods') ?? values.get('maxPods') ?? '0') ?? NaN;
		return Math.min(most || 110, perCore * (capacity.get('cpu') ?? Infinity));
	}
	const cpus = resource === 'cpu' ? countReservedCpus(values) : 0;
	if (cpus > 0) {
		return total - cpus;
	}
	const reserved = sum(listReserved(resource, values).map(({ amount }) => amount));
	const hugePages = [...capacity].filter(([name]) => resource === 'memory' && name.startsWith('hugepages-'));
	const threshold = readThresholds(values, 'hard').get(signals[resource] ?? '') ?? '0';
	return total - reserved - readAmount(threshold, total) - sum(hugePages.map(([, bytes]) => bytes));
}

/** These replace the CPU of both reservations. */
function countReservedCpus(values: SettingValues): number {
	const ranges = splitList(values.get('--reserved-cpus') ?? values.get('reservedSystemCPUs'));
	return sum(ranges.map(range => range.split('-').map(Number)).map(([first = 0, last = first]) => last - first + 1));
}

function listReserved(resource: Resource, values: SettingValues): { field: string; amount: number }[] {
	return reservations.flatMap(({ flag, field }) => {
		const text = readKubeletMap(values, flag, field).get(resource);
		return text === undefined ? [] : { field, amount: parseQuantity(text) ?? NaN };
	});
}

/** The kubelet reads 100% as no threshold. */
function readAmount(threshold: string, total: number): number {
	if (threshold.endsWith('%')) {
		return (total * (Number(threshold.slice(0, -1)) % 100)) / 100;
	}
	return parseQuantity(threshold) ?? NaN;
}

function describeShortage(resource: Resource, values: SettingValues, capacity: Capacity, load: NodeLoad): string[] {
	const allocatable = findAllocatable(resource, values, capacity);
	const rejected = listRejected(resource, allocatable, load.pods);
	if (rejected.length === 0) {
		return [];
	}
	const { name } = load.node.metadata;
	const requested = sum(load.pods.map(pod => requestOf(resource, pod)));
	const names = namesOf(rejected.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`));
	const ended = t('At its next start, the kubelet would end {0}.', names);
	if (resource === 'pods') {
		const fact = t('{0} runs {1} {1|pod|pods}, and would have room for {2}.', name, requested, allocatable);
		return [`${fact} ${ended}`, t('Allow at least {0} {0|pod|pods}, or move pods to other nodes first.', requested)];
	}
	const show = (amount: number): string => (resource === 'cpu' ? toQuantity(resource, amount) : formatBytes(amount));
	const fact = t(
		'The pods on {0} request {1} of {2}, and only {3} would be allocatable.',
		name,
		show(requested),
		resource,
		show(Math.max(allocatable, 0)),
	);
	return [`${fact} ${ended}`, ...describeFittingValues(resource, values, requested - allocatable)];
}

/** Sums of millicores are not exact as floating-point numbers. */
const roundingError = 1e-6;

/** Older pods are admitted first, and a critical one displaces others. */
function listRejected(resource: Resource, allocatable: number, pods: readonly KubeObject[]): KubeObject[] {
	const isCritical = (pod: KubeObject): number => Number((numberOf(pod, 'spec', 'priority') ?? 0) >= 2e9);
	const createdAt = (pod: KubeObject): number => Date.parse(textOf(pod, 'metadata', 'creationTimestamp') ?? '') || 0;
	const rejected: KubeObject[] = [];
	let free = allocatable;
	for (const pod of pods.toSorted((a, b) => isCritical(b) - isCritical(a) || createdAt(a) - createdAt(b))) {
		const request = requestOf(resource, pod);
		if (request > 0 && request > free + roundingError) {
			rejected.push(pod);
		} else {
			free -= request;
		}
	}
	return rejected;
}

function requestOf(resource: Resource, pod: KubeObject): number {
	return resource === 'pods' ? 1 : (readResources(pod).requests.get(resource) ?? 0);
}

/** Shrinks both reservations by the same share. */
function describeFittingValues(resource: Resource, values: SettingValues, missing: number): string[] {
	const reserved = listReserved(resource, values);
	const share = 1 - missing / sum(reserved.map(({ amount }) => amount));
	if (share < 0 || (resource === 'cpu' && countReservedCpus(values) > 0)) {
		return [t('Reserve less, or move pods to other nodes first.')];
	}
	return [
		t('Move pods to other nodes first, or reserve no more than this:'),
		...reserved.flatMap(({ field, amount }) => [`${field}:`, `  ${resource}: ${toQuantity(resource, amount * share)}`]),
	];
}

/** Rounded down. */
function toQuantity(resource: Resource, amount: number): string {
	return resource === 'cpu' ? `${Math.floor(amount * 1000 + roundingError)}m` : `${Math.floor(amount / 2 ** 20)}Mi`;
}

function sum(numbers: readonly number[]): number {
	return numbers.reduce((total, each) => total + each, 0);
}
