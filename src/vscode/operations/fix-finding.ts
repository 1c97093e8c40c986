import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { earlierValues, ownChanges } from '../findings/fix-action.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { repairOf, repairOperation } from './finding-plans.ts';
import { FindingNode } from '../tree/finding-node.ts';
import { perform } from './operate-cluster.ts';
import { FindingGroupNode } from '../tree/finding-group-node.ts';

/**
 * Opens the plan that fixes a finding, given as a tree item, or as a cluster, a check or cause, a member and a quota. After
 * `ownChanges`, the third argument is the key of a cause, and after `earlierValues` the ID of a change.
 */
export async function fixFinding(
	app: App,
	from?: unknown,
	id?: unknown,
	member?: unknown,
	quota?: unknown,
): Promise<PlanEnd | undefined> {
	if (from instanceof FindingNode || from instanceof FindingGroupNode) {
		return from.repair && fixFinding(app, ...from.repair.args);
	}
	const key = clusterKeyOf(from);
	if (key !== undefined && id === ownChanges) {
		return (await import('../changes/fix-cause.ts')).fixCause(app, key, String(member));
	}
	if (key !== undefined && id === earlierValues) {
		return (await import('../changes/put-back.ts')).putBack(app, key, String(member));
	}
	const memberId = typeof member === 'string' ? member : undefined;
	const quotaBytes = Number.isSafeInteger(quota) ? Number(quota) : undefined;
	const repair = key === undefined ? undefined : repairOf(String(id), { kind: 'connection', key }, memberId);
	if (key === undefined || repair === undefined) {
		return undefined;
	}
	if (repair === 'renew') {
		return (await import('./renew-certificates.ts')).renewInEditor(app, key, memberId);
	}
	return perform(app, key, repairOperation(repair, memberId, quotaBytes));
}
