import { listInterruptedAt } from '../../etcd/analysis/votes.ts';
import type { Facts } from '../../model/facts.ts';
import { etcdFlagsOf } from '../../model/rancher.ts';
import { listOwnNames } from '../analysis/machine.ts';
import type { HostExplanation } from './explanation.ts';

/** Only the cluster knows which voter a step on a host interrupts. */
export function addInterruptedMember(explanation: HostExplanation, facts: Partial<Facts>): HostExplanation {
	const steps = explanation.steps.map(step => {
		if (step.effect !== 'interrupts' || step.members) {
			return step;
		}
		const { machine } = explanation;
		const aliases = [...listOwnNames(machine), etcdFlagsOf(machine.state)['name'] ?? machine.name];
		return { ...step, members: listInterruptedAt(aliases, facts) };
	});
	return { ...explanation, steps };
}
