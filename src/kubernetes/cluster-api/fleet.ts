import { memoize } from '../../base/memoize.ts';
import { groupOf } from '../../model/anchor.ts';
import type { Facts } from '../../model/facts.ts';
import { fieldOf, textOf, type KubeObject, type Listing } from '../../model/kubernetes.ts';
import { controllerOf } from '../analysis/owners.ts';
import { clusterApiReference, clusterNameOf, isControlPlaneMachine, type ClusterApiReference } from './objects.ts';

export const fleetNeeds = ['clusters', 'machines', 'machineDeployments', 'kubeadmControlPlanes', 'now'] as const;

/** These lead to a deeper object. A user may not be allowed to list them, and older recordings lack some. */
export const fleetUses = [
	'byoHosts',
	'byoMachines',
	'clusterApiReferences',
	'clusterClasses',
	'customResourceDefinitions',
	'deployments',
	'kubeadmConfigs',
	'kubeEvents',
	'machineHealthChecks',
	'machinePools',
	'machineSets',
	'secrets',
] as const;

export type FleetFacts = Pick<Facts, (typeof fleetNeeds)[number]> & Partial<Pick<Facts, (typeof fleetUses)[number]>>;

/** A Cluster with its objects. */
export interface Family {
	readonly facts: FleetFacts;
	readonly cluster: KubeObject;
	readonly infrastructure: KubeObject | undefined;
	readonly controlPlane: Pool | undefined;
	readonly workers: readonly Pool[];
	readonly machines: readonly KubeObject[];
	readonly healthChecks: readonly KubeObject[];
}

/** A control plane, MachineDeployment or MachinePool. The Cluster is the owner of all other Machines. */
export interface Pool {
	readonly owner: KubeObject;
	readonly sets: readonly KubeObject[];
	readonly machines: readonly KubeObject[];
}

const byCluster = memoize(({ objects }: Listing) =>
	Map.groupBy(objects, each => `${each.metadata.namespace}/${clusterNameOf(each)}`),
);

export function ofCluster(listing: Listing | undefined, { metadata }: KubeObject): readonly KubeObject[] {
	return (listing && byCluster(listing).get(`${metadata.namespace}/${metadata.name}`)) ?? [];
}

export function ofSameCluster(listing: Listing | undefined, object: KubeObject): readonly KubeObject[] {
	return (listing && byCluster(listing).get(`${object.metadata.namespace}/${clusterNameOf(object)}`)) ?? [];
}

const byController = memoize(({ objects }: Listing) => Map.groupBy(objects, each => controllerOf(each)?.uid));

export function controlledBy(listing: Listing | undefined, { metadata }: KubeObject): readonly KubeObject[] {
	return (listing && byController(listing).get(metadata.uid)) ?? [];
}

const byName = memoize(({ objects }: Listing) =>
	Map.groupBy(objects, ({ metadata }) => `${metadata.namespace}/${metadata.name}`),
);

export function named(
	listing: Listing | undefined,
	namespace: string | undefined,
	name: string,
): readonly KubeObject[] {
	return (listing && byName(listing).get(`${namespace}/${name}`)) ?? [];
}

export function resolve(facts: FleetFacts, reference: ClusterApiReference | undefined): KubeObject | undefined {
	return (
		reference &&
		[facts.clusterApiReferences, facts.kubeadmControlPlanes, facts.kubeadmConfigs, facts.byoMachines]
			.flatMap(listing => named(listing, reference.namespace, reference.name))
			.find(({ kind, apiVersion }) => kind === reference.kind && groupOf(apiVersion) === reference.group)
	);
}

export function familyOf(cluster: KubeObject, facts: FleetFacts): Family {
	const machines = ofCluster(facts.machines, cluster);
	const owner = resolve(facts, clusterApiReference(cluster, 'spec', 'controlPlaneRef'));
	const own = machines.filter(isControlPlaneMachine);
	const controlPlane = owner || own.length > 0 ? { owner: owner ?? cluster, sets: [], machines: own } : undefined;
	const byPool = Map.groupBy(
		machines.filter(each => !isControlPlaneMachine(each)),
		machine => poolNameOf(machine, facts),
	);
	const owners = [...ofCluster(facts.machineDeployments, cluster), ...ofCluster(facts.machinePools, cluster)];
	const workers = owners.map((each): Pool => {
		const key = `${each.kind}/${each.metadata.name}`;
		const pool = { owner: each, sets: controlledBy(facts.machineSets, each), machines: byPool.get(key) ?? [] };
		byPool.delete(key);
		return pool;
	});
	if (byPool.size > 0) {
		workers.push({ owner: cluster, sets: [], machines: [...byPool.values()].flat() });
	}
	const infrastructure = resolve(facts, clusterApiReference(cluster, 'spec', 'infrastructureRef'));
	const healthChecks = ofCluster(facts.machineHealthChecks, cluster);
	return { facts, cluster, infrastructure, controlPlane, workers, machines, healthChecks };
}

function poolNameOf(machine: KubeObject, { machineSets }: FleetFacts): string {
	const { labels = {}, namespace, ownerReferences = [] } = machine.metadata;
	const pool = ownerReferences.find(({ kind }) => kind === 'MachinePool');
	const [set] = named(machineSets, namespace, controllerOf(machine)?.name ?? '');
	const deployment = (set && controllerOf(set)?.name) ?? labels['cluster.x-k8s.io/deployment-name'];
	return pool ? `MachinePool/${pool.name}` : `MachineDeployment/${deployment}`;
}

export function poolsOf({ controlPlane, workers }: Family): readonly Pool[] {
	return controlPlane ? [controlPlane, ...workers] : workers;
}

export function objectsOf(pools: readonly Pool[]): KubeObject[] {
	return pools.flatMap(({ owner, sets, machines }) => [owner, ...sets, ...machines]);
}

/** The ClusterClass that a Cluster names, and the field with its name. */
export function classOf(
	cluster: KubeObject,
): { readonly name: string; readonly namespace: string | undefined; readonly path: readonly string[] } | undefined {
	const topology = fieldOf(cluster, 'spec', 'topology');
	const path = [
		'spec',
		'topology',
		...(fieldOf(topology, 'classRef') === undefined ? ['class'] : ['classRef', 'name']),
	];
	const name = textOf(cluster, ...path);
	const namespace =
		textOf(topology, 'classRef', 'namespace') ?? textOf(topology, 'classNamespace') ?? cluster.metadata.namespace;
	return name === undefined ? undefined : { name, namespace, path };
}

/** The fields in which the owner of a pool names the templates of its Machines, in both contracts. */
export const templatePaths = {
	infrastructure: [
		['spec', 'template', 'spec', 'infrastructureRef'],
		['spec', 'machineTemplate', 'spec', 'infrastructureRef'],
		['spec', 'machineTemplate', 'infrastructureRef'],
	],
	bootstrap: [['spec', 'template', 'spec', 'bootstrap', 'configRef']],
} as const;

export function templatePathOf(owner: KubeObject, role: keyof typeof templatePaths): readonly string[] | undefined {
	return [...templatePaths[role]].find(path => fieldOf(owner, ...path) !== undefined);
}

/** The topology controller reverts changes of such an object. */
export function isFromTopology({ kind, metadata }: KubeObject): boolean {
	return kind !== 'Cluster' && 'topology.cluster.x-k8s.io/owned' in (metadata.labels ?? {});
}
