import type { Facts } from '../../model/facts.ts';
import { conditionOf } from './condition.ts';
import { machinesOf, type Machine } from './machine.ts';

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
