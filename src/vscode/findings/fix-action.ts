import { t } from '../../base/localize.ts';
import { causeOfFinding } from '../../engine/cause-of-finding.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import { findChanges, isOfChange } from '../../model/changes/find-changes.ts';
import type { Finding } from '../../model/finding.ts';
import { canChange } from '../changes/can-change.ts';
import { repairLabel, repairOfCause, repairOfFinding } from '../operations/finding-plans.ts';
import { pageCommands } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import type { FindingAction } from './finding-action.ts';
import { causeKey } from './finding-place.ts';

/** The argument of the command that selects the changes in the steps of a cause, instead of a named plan. */
export const ownChanges = 'change';

/** The same for a change that is to be put back. */
export const earlierValues = 'put-back';

/** Opens the plan that fixes a cause or a finding. Undefined if there is none, or if the cluster is not live. */
export function findFixAction(run: SessionRun, about: Finding | ExplainedCause): FindingAction | undefined {
	const cause = 'cause' in about ? about : causeOfFinding(run.report, about);
	return (cause && findChangeAction(run, cause)) ?? findPlanAction(run, about);
}

function findPlanAction(run: SessionRun, about: Finding | ExplainedCause): FindingAction | undefined {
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

function findChangeAction(run: SessionRun, cause: ExplainedCause): FindingAction | undefined {
	const changes = findChanges(cause.steps);
	if (changes.length === 0 || !canChange(run, changes)) {
		return undefined;
	}
	const end = cause.steps.findIndex(step => !isOfChange(step));
	return {
		title: changes.every(({ kind }) => kind === 'roll-back') ? t('Roll Back…') : t('Fix…'),
		command: pageCommands.fix,
		args: [run.source.key, ownChanges, causeKey(cause)],
		does: end < 0 ? cause.steps : cause.steps.slice(0, end),
	};
}
