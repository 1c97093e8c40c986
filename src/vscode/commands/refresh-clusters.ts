import type { App } from '../app.ts';

/** Reads the connections and kubeconfigs again, and asks the connected clusters that are visible. */
export default async function refreshClusters(app: App): Promise<void> {
	app.connections.refresh();
	app.kubernetes.refresh();
	app.clusters.refresh();
}
