import { t } from '../../base/localize.ts';
import type { ChangeRequest, ChangeTarget } from '../../operations/changes/request.ts';
import { planChanges } from '../../operations/run/changes/plan-changes.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { PlanPart } from '../operations/plan-part.ts';
import { walkPlan, type Walk } from '../operations/walk-plan.ts';
import { needsHosts } from './can-change.ts';
import { findChangeTarget, type ChooseHosts } from './change-target.ts';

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
	return runJob(app, key, {
		title: options.title ?? t('Change the cluster'),
		needsHosts: needsHosts(request.changes),
		prepare: async (target, part) => ({ plan: await planChanges(request, target, part.closed) }),
		retry: () => runChanges(app, key, request, options),
	});
}

/** Work that leads to a plan of changes. */
export interface ChangeJob {
	/** Of the section, until the plan has its own. */
	readonly title: string;
	readonly needsHosts: boolean;
	/** By default, the user is asked only if no hosts are known. */
	readonly chooseHosts?: ChooseHosts;
	/** Undefined if there is no plan, and the section says why. */
	prepare(target: ChangeTarget, part: PlanPart): Promise<Pick<Walk, 'plan' | 'isResumed' | 'offers'> | undefined>;
	retry(): Promise<unknown>;
}

/** `runChanges` for any planner. */
export async function runJob(app: App, key: string, job: ChangeJob): Promise<PlanEnd | undefined> {
	await PlanPart.refuseWhileRunning(key);
	const found = await findChangeTarget(app, key, job.needsHosts, job.chooseHosts);
	if (!found) {
		return undefined;
	}
	const part = await PlanPart.open(app, key, job.title);
	const retry = part.button(t('Try Again'), () => job.retry(), { isMain: true });
	try {
		part.show({ stage: 'preparing', sentences: [t('Checking the cluster…')] }, [
			{ label: t('Cancel'), press: () => part.close() },
		]);
		const prepared = await job.prepare(found.target, part);
		return prepared && part.isOpen ? await walkPlan(app, part, { ...found.access, ...prepared, retry }) : undefined;
	} catch (error) {
		part.fail(error, retry);
		return undefined;
	}
}
