import type { ExplainedCause } from '../../engine/explain.ts';
import type { Finding } from '../../model/finding.ts';
import { repairLabel, repairOfCause, repairOfFinding } from '../operations/finding-plans.ts';
import { pageCommands } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import type { FindingAction } from './finding-action.ts';

/** Opens the plan that fixes a cause or a finding. Undefined if there is none, or if the cluster is not live. */
export function findFixAction(run: SessionRun, about: Finding | ExplainedCause): FindingAction | undefined {
	const plan = 'cause' in about ? repairOfCause(run.source, about) : repairOfFinding(run, about);
	return (
		plan && {
			title: repairLabel(plan.repair, plan.args[3]),
			command: pageCommands.fix,
			args: plan.args,
			does: plan.does,
		}
	);
}
