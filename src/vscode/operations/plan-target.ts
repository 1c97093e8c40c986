import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { chooseConnection, clusterKeyOf } from '../ui/choose.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';

/** A cluster whose etcd a plan can reach: a saved connection, or a kubeconfig context. */
export interface PlanTarget {
	readonly key: string;
	readonly name: string;
	readonly saved?: SavedConnection;
	readonly entry?: ContextEntry;
}

/** The cluster of the argument, or else the user's choice of a connection. `undefined` if the user cancels. */
export async function choosePlanTarget(app: App, arg: unknown): Promise<PlanTarget | undefined> {
	const key = clusterKeyOf(arg);
	if (key !== undefined && !(await app.connections.find(key))) {
		const entry = (await app.kubernetes.contexts()).entries.find(each => each.key === key);
		if (entry) {
			return { key, name: entry.context.name, entry };
		}
	}
	const saved = await chooseConnection(app, arg);
	return saved && { key: saved.key, name: saved.connection.name, saved };
}
