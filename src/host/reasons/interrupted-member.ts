import { listInterruptedAt } from '../../etcd/analysis/votes.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { etcdFlagsOf } from '../../model/rancher.ts';
import { listOwnNames, type Machine } from '../analysis/machine.ts';
import type { HostExplanation } from './explanation.ts';

/** Only the cluster knows which voter a step on a host interrupts. */
export function addInterruptedMember(explanation: HostExplanation, facts: Partial<Facts>): HostExplanation {
	return { ...explanation, steps: addMembers(explanation.steps, explanation.machine, facts) };
}

export function addMembers(steps: readonly Step[], machine: Machine, facts: Partial<Facts>): Step[] {
	return steps.map(step => {
		if (step.effect !== 'interrupts' || step.members) {
			return step;
		}
		const aliases = [...listOwnNames(machine), etcdFlagsOf(machine.state)['name'] ?? machine.name];
		return { ...step, members: listInterruptedAt(aliases, facts) };
	});
}
