import { t } from '../../base/localize.ts';
import type { ChangeRequest } from '../../operations/changes/request.ts';
import { planChanges } from '../../operations/run/changes/plan-changes.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { PlanPart } from '../operations/plan-part.ts';
import { walkPlan } from '../operations/walk-plan.ts';
import { needsHosts } from './can-change.ts';
import { findChangeTarget } from './change-target.ts';

export interface ChangeOptions {
	/** Of the section, until the plan has its own. */
	readonly title?: string;
}

/**
 * Plans changes for a cluster of the sidebar, and takes the plan to its end on the cluster's page. Undefined if the user
 * cancels before the plan is shown, or after an error, which the page shows.
 */
export async function runChanges(
	app: App,
	key: string,
	request: ChangeRequest,
	options: ChangeOptions = {},
): Promise<PlanEnd | undefined> {
	await PlanPart.refuseWhileRunning(key);
	const found = await findChangeTarget(app, key, needsHosts(request.changes));
	if (!found) {
		return undefined;
	}
	const part = await PlanPart.open(app, key, options.title ?? t('Change the cluster'));
	const retry = part.button(t('Try Again'), () => runChanges(app, key, request, options), { isMain: true });
	try {
		part.show({ stage: 'preparing', sentences: [t('Checking the cluster…')] }, [
			{ label: t('Cancel'), press: () => part.close() },
		]);
		const plan = await planChanges(request, found.target, part.closed);
		return part.isOpen ? await walkPlan(app, part, { ...found.access, plan, retry }) : undefined;
	} catch (error) {
		part.fail(error, retry);
		return undefined;
	}
}
