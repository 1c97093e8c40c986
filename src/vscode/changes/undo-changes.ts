import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { planUndo } from '../../operations/changes/undo-plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { journalOf } from '../../operations/run/plans.ts';
import type { App } from '../app.ts';
import { PlanPart } from '../operations/plan-part.ts';
import { walkPlan } from '../operations/walk-plan.ts';
import { findChangeTarget } from './change-target.ts';
import { isChangeOf } from './last-change.ts';

/** Opens the plan that takes back what an earlier plan has changed, also in another window. */
export async function undoChanges(app: App, key?: unknown, planId?: unknown): Promise<PlanEnd | undefined> {
	if (typeof key !== 'string' || typeof planId !== 'string') {
		return undefined;
	}
	const [cluster, journal] = await Promise.all([app.clusters.find(key), journalOf(planId)]);
	if (!cluster || !isChangeOf(journal.plan, cluster)) {
		throw new ExpectedError(t('Plan {0} is for another cluster. No changes were made.', planId));
	}
	const found = await findChangeTarget(app, key, journal.plan.diagnosis?.route.logins !== undefined);
	if (!found) {
		return undefined;
	}
	const plan = planUndo(journal, Date.now());
	const part = await PlanPart.open(app, key, plan.title);
	const retry = part.button(t('Try Again'), () => undoChanges(app, key, planId), { isMain: true });
	return walkPlan(app, part, { ...found.access, plan, retry });
}
