import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { chooseRunningCluster } from '../ui/choose-cluster.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';

/** A cluster whose etcd a plan can reach: a saved connection, or a kubeconfig context. */
export interface PlanTarget {
	readonly key: string;
	readonly name: string;
	readonly saved?: SavedConnection;
	readonly entry?: ContextEntry;
}

/** The cluster of the argument, or else the user's choice. `undefined` if the user cancels. */
export async function choosePlanTarget(app: App, arg: unknown): Promise<PlanTarget | undefined> {
	const chosen = await chooseRunningCluster(app, arg);
	return chosen && 'connection' in chosen
		? { key: chosen.key, name: chosen.connection.name, saved: chosen }
		: chosen && { key: chosen.key, name: chosen.context.name, entry: chosen };
}
