import type { Facts } from '../../model/facts.ts';
import { conditionOf } from './condition.ts';
import { componentIn, machinesOf, type Machine } from './machine.ts';

export function hasStarting({ state }: Machine): boolean {
	return state.components.some(one => conditionOf(one, state) === 'starting');
}

/** Whether the host of a node was read, and all its components work. The status and the log of a pod are older than that. */
export function worksOnHost(node: string, { hosts = [] }: Partial<Facts>): boolean {
	return machinesOf(hosts).some(
		({ name, state }) =>
			(state.nodeName ?? name) === node && state.components.every(one => conditionOf(one, state) === 'works'),
	);
}

/** Whether the log of a component was read on the host of a node, which shows more than its pod. */
export function isReadOnHost(component: string, node: string, { hosts = [] }: Partial<Facts>): boolean {
	return machinesOf(hosts).some(
		({ name, state }) => (state.nodeName ?? name) === node && componentIn(state, component)?.log !== undefined,
	);
}
