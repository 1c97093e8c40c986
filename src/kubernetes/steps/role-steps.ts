import type { CommandWriter } from '../../engine/commands.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { findRoleRepair, type RoleRepair } from '../analysis/roles/role-repair.ts';
import { objectChangeStep, withoutChanges } from './change-steps.ts';
import { t } from '../../base/localize.ts';

export function listRoleSteps({ changes, needsReview }: RoleRepair): Step[] {
	const steps = changes.map(objectChangeStep);
	const warning = t('The role or its binding was customized, so first check that this access is intended.');
	return needsReview ? steps.map(step => ({ ...withoutChanges(step), warning })) : steps;
}

/** A writer that replaces the advice for a denied request by the repair of its role. A log or a host alone does not show the role. */
export function repairingRoles(writer: CommandWriter, facts: Partial<Facts>): CommandWriter {
	const repair = ({ denied, ...step }: Step): Step[] => {
		const found = denied && findRoleRepair(denied, facts);
		return found ? listRoleSteps(found) : [step];
	};
	return {
		...writer,
		adapt(steps) {
			// Each replica of a component can have been denied another request of the same role.
			const repaired = steps.some(({ denied }) => denied) ? distinct(steps.flatMap(repair)) : steps;
			return writer.adapt?.(repaired) ?? repaired;
		},
	};
}

function distinct(steps: readonly Step[]): Step[] {
	return [...new Map(steps.map(step => [JSON.stringify(step), step])).values()];
}
