import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { withProgress } from '../ui/progress.ts';
import { inspectHosts } from './inspect-hosts.ts';
import { chooseClusterHosts } from './recovery-hosts.ts';
import { chooseSnapshot } from './recovery.ts';

/** Asks for the cluster, its hosts and a snapshot, then runs the plan that restores it. Changes nothing if canceled. */
export async function restoreSnapshot(app: App, arg?: unknown): Promise<PlanEnd | undefined> {
	const given = await chooseClusterHosts(app, arg);
	const { cluster, seen } = (given && (await inspectHosts(app, given, 'restore'))) ?? {};
	const snapshot = seen && (await chooseSnapshot(seen, seen.foreignSnapshots));
	if (!cluster || !seen || snapshot === undefined) {
		return undefined;
	}
	const { saved, secrets, hosts } = cluster;
	const { deliberateRestoreOf } = await import('../../operations/run/recover/restore.ts');
	const { runPlan } = await import('./run-plan.ts');
	const title = t('Comparing the snapshot with the present data');
	const plan = await withProgress(title, ({ signal }) =>
		deliberateRestoreOf(seen, { snapshot, name: saved.connection.name }, signal),
	);
	return plan && runPlan(app, saved, secrets, plan, hosts.secrets);
}
