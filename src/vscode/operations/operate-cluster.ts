import { window } from 'vscode';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { appliesNow } from './applies-now.ts';
import type { Operation } from './cluster-operations.ts';
import { choosePlanTarget } from './plan-target.ts';

/** Prompts for an operation on the cluster and runs it through the plan runner. */
export async function operateCluster(app: App, cluster?: unknown): Promise<PlanEnd | undefined> {
	const target = await choosePlanTarget(app, cluster);
	if (!target) {
		return undefined;
	}
	const { clusterOperations } = await import('./cluster-operations.ts');
	const operations = clusterOperations().filter(({ needs }) => appliesNow(needs, app.clusters.stateOf(target.key)));
	const placeHolder = t('Select an operation for {0}. You can review the plan before it runs.', target.name);
	const chosen = await window.showQuickPick(operations, { placeHolder, ignoreFocusOut: true });
	return chosen && perform(app, target.key, chosen);
}

export function defragmentEtcd(app: App, cluster?: unknown): Promise<PlanEnd | undefined> {
	return perform(app, cluster, {
		planKind: 'defragment',
		plan: async state => (await import('./cluster-operations.ts')).defragment(state),
	});
}

export function saveSnapshot(app: App, cluster?: unknown): Promise<PlanEnd | undefined> {
	return perform(app, cluster, {
		savesSnapshot: true,
		plan: async state => (await import('./cluster-operations.ts')).planSnapshot(state),
	});
}

/** Reads the state of a connection or context, creates the plan, and runs it on the cluster's page. Returns the result. */
export async function perform(
	app: App,
	cluster: unknown,
	operation: Pick<Operation, 'plan' | 'planKind' | 'savesSnapshot'> & { readonly label?: string },
): Promise<PlanEnd | undefined> {
	const target = await choosePlanTarget(app, cluster);
	const { performOnPage } = await import('./perform-on-page.ts');
	const retry = () => perform(app, target?.key, operation);
	return target && performOnPage(app, target, { label: t('New plan'), ...operation }, retry);
}
