import type { Refutation } from '../../engine/candidate.ts';
import { memberRefutations } from '../../etcd/causes/refutations.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { hasStarting } from '../../host/analysis/node-condition.ts';
import type { Finding } from '../../model/finding.ts';
import { summarizeMembers } from '../../model/members.ts';

/** While a node starts, the cluster sees only that it is missing. Members elsewhere that are down remain a cause. */
const nodeIsStarting: Refutation = ({ isFallback, proposed, findings }, facts, all) => {
	const starting = machinesOf(facts.hosts ?? [])
		.filter(hasStarting)
		.map(({ name }) => name);
	if (starting.length === 0 || all.some(each => each.proposed.isObserved)) {
		return false;
	}
	return isFallback
		? summarizeMembers(facts).every(({ name, reachable, asked }) => reachable || !asked || starting.includes(name))
		: proposed.isPointer === true && starting.some(node => findings.some(finding => isOfNode(finding, node)));
};

/** Whether a finding is about this node or one of its static pods. */
function isOfNode({ subject }: Finding, node: string): boolean {
	return subject.kind === 'object' && (subject.name === node || subject.name.endsWith(`-${node}`));
}

/** Facts that contradict a cause, whichever it is. */
export const refutations: readonly Refutation[] = [...memberRefutations, nodeIsStarting];
