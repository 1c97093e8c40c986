import { writeSteps } from '../../engine/commands.ts';
import { rejoinHostSteps } from '../../host/rejoin-steps.ts';
import type { ActionStep } from '../../model/action.ts';
import { stepsForNodeSnapshots } from '../maintenance/node-snapshot.ts';
import type { Plan } from '../plan.ts';

/** What is left for the user when a plan is completed. */
export function stepsAfterPlan(plan: Plan): ActionStep[] {
	return [...rejoinSteps(plan), ...stepsForNodeSnapshots(plan)];
}

/** How the hosts that a recovery gave up come back. Read from the IDs of its steps, so that stored plans have them, too. */
function rejoinSteps({ steps, createdAt }: Plan): ActionStep[] {
	const hostsOf = (kind: string): string[] =>
		steps.filter(({ id }) => id.startsWith(`${kind}-`)).map(({ id }) => id.slice(kind.length + 1));
	const [first] = [...hostsOf('force'), ...hostsOf('place')];
	const givenUp = hostsOf('fence-by-hand').flatMap(names => names.split('+').map(name => ({ name })));
	if (first === undefined || givenUp.length === 0) {
		return [];
	}
	const kind = hostsOf('stop-control-plane').includes(first) ? 'kubeadm' : 'unknown';
	return writeSteps(rejoinHostSteps(givenUp, { kind }, first, createdAt));
}
