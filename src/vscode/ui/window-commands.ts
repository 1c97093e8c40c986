import type { App } from '../app.ts';

/** Reads the connections and kubeconfigs again, and asks the connected clusters that are visible. */
export async function refreshClusters(app: App): Promise<void> {
	app.connections.refresh();
	app.kubernetes.refresh();
	app.clusters.refresh();
}

export async function refreshContexts(app: App): Promise<void> {
	app.kubernetes.refresh();
}

export async function showLog(app: App): Promise<void> {
	app.log.show();
}
