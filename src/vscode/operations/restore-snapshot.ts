import { ProgressLocation, window } from 'vscode';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

/** Asks for the cluster, its hosts and a snapshot, then runs the plan that restores it. Changes nothing if canceled. */
export async function restoreSnapshot(app: App, arg?: unknown): Promise<PlanEnd | undefined> {
	const { chooseClusterHosts, chooseSnapshot, inspectHosts } = await import('./recovery.ts');
	const cluster = await chooseClusterHosts(app, arg);
	const seen = cluster && (await inspectHosts(app, cluster));
	const snapshot = seen && (await chooseSnapshot(seen, seen.foreignSnapshots));
	if (!cluster || !seen || snapshot === undefined) {
		return undefined;
	}
	const { saved, secrets, hosts } = cluster;
	const { deliberateRestoreOf } = await import('../../operations/run/recover/restore.ts');
	const { runPlan } = await import('./run-plan.ts');
	const title = t('Comparing the snapshot with the present data');
	const plan = await window.withProgress(
		{ location: ProgressLocation.Notification, title, cancellable: true },
		async (_, token) => {
			const abort = new AbortController();
			token.onCancellationRequested(() => abort.abort());
			try {
				return await deliberateRestoreOf(seen, { snapshot, name: saved.connection.name }, abort.signal);
			} catch (error) {
				if (abort.signal.aborted) {
					return undefined;
				}
				throw error;
			}
		},
	);
	return plan && runPlan(app, saved, secrets, plan, hosts.secrets);
}
