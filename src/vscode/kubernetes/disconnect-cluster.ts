import type { App } from '../app.ts';

/** Closes the connection or cancels the attempt; removes a workload cluster from the list. */
export async function disconnectCluster(app: App, cluster?: unknown): Promise<void> {
	const { chooseContext } = await import('./choose-context.ts');
	const entry = await chooseContext(app, cluster);
	if (entry) {
		app.clusters.disconnect(entry.key);
		app.kubernetes.disconnect(entry);
	}
}
