import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';

/** Restores a deleted object of a backup, or a deleted namespace with its objects, to a cluster. */
export default async function restoreToCluster(
	app: App,
	what?: unknown,
	context?: unknown,
): Promise<PlanEnd | undefined> {
	return (await import('../operations/restore-to-cluster.ts')).restoreToCluster(app, what, context);
}
