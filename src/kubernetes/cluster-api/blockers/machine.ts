import { memoize } from '../../../base/memoize.ts';
import { itemsOf, textOf, type Condition, type KubeObject, type Listing } from '../../../model/kubernetes.ts';
import { failing } from '../checks.ts';
import { named, resolve, type Family, type FleetFacts } from '../fleet.ts';
import { clusterApiCondition, clusterApiReference, nodeNameOfMachine, type ClusterApiReference } from '../objects.ts';
import { isSettling, lastChangeOf } from '../progress.ts';
import { repeatedErrorOf } from './events.ts';
import { errorIn, isError, terminalErrorIn } from './reported.ts';
import { referenceTo } from './steps.ts';

/** Where a Machine is held up. */
export interface Stage {
	readonly role: 'bootstrap' | 'infrastructure' | 'node';
	readonly machine: KubeObject;
	/** The deepest object on the way, which need not be readable. */
	readonly reference: ClusterApiReference;
	readonly condition: Condition;
	readonly isWait: boolean;
	readonly since: string | undefined;
	/** The objects between the Machine and `reference`. */
	readonly parts: readonly KubeObject[];
}

/** In the order in which they become true. */
const nodeConditions = [
	'NodeHealthy',
	'EtcdPodHealthy',
	'EtcdMemberHealthy',
	'APIServerPodHealthy',
	'ControllerManagerPodHealthy',
	'SchedulerPodHealthy',
	'HealthCheckSucceeded',
	'Ready',
] as const;

/** The first step of a Machine that is not done: bootstrap data, infrastructure, node, components. */
export function stageOf({ facts }: Family, machine: KubeObject): Stage | undefined {
	const provided = providedStage(facts, machine);
	if (provided) {
		return provided;
	}
	const open = nodeConditions.flatMap(type => clusterApiCondition(machine, type) ?? []).filter(isOpen);
	const failure = terminalErrorIn(machine);
	const condition = failure ?? open.find(({ status, type }) => status === 'False' && type !== 'Ready') ?? open[0];
	if (condition === undefined) {
		return undefined;
	}
	const isJoining = isSettling(machine, facts.now) || nodeNameOfMachine(machine) === undefined;
	const isBroken = /^(?:Pod)?Failed$|Deleted$/.test(condition.reason) || condition.type === 'HealthCheckSucceeded';
	// A node that restarts is not ready for a while, too.
	const isWait =
		!failure && !isBroken && (isJoining || condition.status === 'Unknown' || condition.type === 'NodeHealthy');
	const since = isWait && isJoining ? lastChangeOf([machine]) : condition.lastTransitionTime;
	return { role: 'node', machine, reference: referenceTo(machine), condition, isWait, since, parts: [] };
}

/** A MachinePool has one bootstrap configuration and one infrastructure object, like a Machine. */
export function providedStage(facts: FleetFacts, machine: KubeObject): Stage | undefined {
	const at = machine.kind === 'MachinePool' ? ['template', 'spec'] : [];
	return (
		partStage(
			facts,
			machine,
			'bootstrap',
			[...at, 'bootstrap', 'configRef'],
			'BootstrapConfigReady',
			'BootstrapReady',
		) ?? partStage(facts, machine, 'infrastructure', [...at, 'infrastructureRef'], 'InfrastructureReady')
	);
}

function isOpen({ status }: Condition): boolean {
	return status !== 'True';
}

function partStage(
	facts: FleetFacts,
	machine: KubeObject,
	role: Stage['role'],
	path: readonly string[],
	...types: readonly string[]
): Stage | undefined {
	// The Machine mirrors the condition Ready of the part.
	const mirror = clusterApiCondition(machine, ...types);
	if (mirror === undefined || !isOpen(mirror)) {
		return undefined;
	}
	const reference = clusterApiReference(machine, 'spec', ...path) ?? referenceTo(machine);
	const part = resolve(facts, reference);
	const parts = part ? [...hostsOf(facts.byoHosts, part), part] : [];
	for (const each of parts) {
		const error = errorIn(each) ?? repeatedErrorOf(facts, each);
		if (error) {
			const since = error.lastTransitionTime || mirror.lastTransitionTime;
			return { role, machine, reference: referenceTo(each), condition: error, isWait: false, since, parts };
		}
	}
	const condition = terminalErrorIn(machine) ?? mirror;
	const isWait = condition === mirror && !isError(mirror) && !/^(?:DoesNotExist|Deleted)$/.test(mirror.reason);
	const since = isWait ? lastChangeOf([machine, ...parts]) : mirror.lastTransitionTime;
	return { role, machine, reference, condition, isWait, since, parts };
}

const hostsByMachine = memoize(({ objects }: Listing) =>
	Map.groupBy(objects, host => {
		const namespace = textOf(host, 'status', 'machineRef', 'namespace') ?? host.metadata.namespace;
		return `${namespace}/${textOf(host, 'status', 'machineRef', 'name')}`;
	}),
);

function hostsOf(hosts: Listing | undefined, { kind, metadata }: KubeObject): readonly KubeObject[] {
	return (
		(kind === 'ByoMachine' && hosts ? hostsByMachine(hosts).get(`${metadata.namespace}/${metadata.name}`) : []) ?? []
	);
}

/** The entry of `files` in the bootstrap configuration whose Secret does not exist. */
export function missingSecretOf(
	{ secrets }: FleetFacts,
	{ role, parts: [config], isWait }: Stage,
): { readonly index: number; readonly name: string } | undefined {
	if (role !== 'bootstrap' || isWait || config === undefined || !secrets?.served) {
		return undefined;
	}
	const names = itemsOf(config, 'spec', 'files').map(file => textOf(file, 'contentFrom', 'secret', 'name'));
	const index = names.findIndex(
		name => name !== undefined && named(secrets, config.metadata.namespace, name).length === 0,
	);
	const name = names[index];
	return name === undefined ? undefined : { index, name };
}

/** The median time from bootstrap data to ready infrastructure, among the Machines that have a node. */
export const usualStartOf = memoize((machines: readonly KubeObject[]): number | undefined => {
	const timeOf = (machine: KubeObject, ...types: readonly string[]) =>
		Date.parse(clusterApiCondition(machine, ...types)?.lastTransitionTime ?? '');
	const durations = machines
		.filter(each => nodeNameOfMachine(each) !== undefined && !failing(each, 'InfrastructureReady'))
		.map(each => timeOf(each, 'InfrastructureReady') - timeOf(each, 'BootstrapConfigReady', 'BootstrapReady'))
		.filter(ms => ms >= 0)
		.sort((a, b) => a - b);
	return durations[(durations.length - 1) >> 1];
});
