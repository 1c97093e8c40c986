import type { Run } from '../../app/diagnosis.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { conditionOf } from '../../host/analysis/condition.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import type { NodeSetup } from '../../host/state/node.ts';
import type { HostComponent } from '../../model/host.ts';

/** The real texts, with their secrets. */
export interface FileEdit {
	readonly path: string;
	readonly before: string;
	readonly after: string;
}

/** A host as its files set it up before and after some edits. */
export interface EditedHost {
	readonly machine: Machine;
	readonly edits: readonly FileEdit[];
	readonly before: NodeSetup;
	readonly after: NodeSetup;
}

export function findMachine(host: string, { collected }: Run): Machine {
	const machine = machinesOf(collected.facts.hosts ?? []).find(({ name }) => name === host);
	if (!machine) {
		throw new ExpectedError(t('{0} could not be read, so Quorum changes nothing there.', host));
	}
	return machine;
}

export function listOtherMachines({ name }: Machine, { collected }: Run): Machine[] {
	return machinesOf(collected.facts.hosts ?? []).filter(other => other.name !== name);
}

export function findComponent({ components }: NodeSetup, name: string): HostComponent | undefined {
	return components.find(({ component }) => component === name);
}

export function isWorking({ state }: Machine, name: string): boolean {
	const component = componentIn(state, name);
	return component !== undefined && conditionOf(component, state) === 'works';
}
