import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { repairOf, repairOperation } from './finding-plans.ts';
import { FindingNode } from '../tree/finding-node.ts';
import { perform } from './operate-cluster.ts';
import { FindingGroupNode } from '../tree/finding-group-node.ts';

/** Opens the plan that fixes a finding, given as a tree item or as a cluster, a check or cause, a member and a quota. */
export async function fixFinding(
	app: App,
	from?: unknown,
	id?: unknown,
	member?: unknown,
	quota?: unknown,
): Promise<PlanEnd | undefined> {
	const [key, check = '', memberId, quotaBytes] =
		from instanceof FindingNode || from instanceof FindingGroupNode
			? (from.repair?.args ?? [])
			: [
					clusterKeyOf(from),
					String(id),
					typeof member === 'string' ? member : undefined,
					Number.isSafeInteger(quota) ? Number(quota) : undefined,
				];
	const repair = key === undefined ? undefined : repairOf(check, { kind: 'connection', key }, memberId);
	if (key === undefined || repair === undefined) {
		return undefined;
	}
	if (repair === 'renew') {
		return (await import('./renew-certificates.ts')).renewInEditor(app, key, memberId);
	}
	return perform(app, key, repairOperation(repair, memberId, quotaBytes));
}
