import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';

/** Connects to a cluster, also after a failed attempt. For a context, returns the result. */
export async function connectCluster(app: App, cluster?: unknown): Promise<unknown> {
	const key = clusterKeyOf(cluster);
	const saved = key === undefined ? undefined : await app.connections.find(key);
	if (saved) {
		const { secretsFor } = await import('../connection/ask-secrets.ts');
		return (await secretsFor(app, saved)) && app.clusters.refresh(saved.key);
	}
	const { chooseContext } = await import('./choose-context.ts');
	const entry = await chooseContext(app, cluster);
	const state = entry && (await (await app.kubernetes.cluster(entry)).connect());
	if (entry && state?.kind === 'connected') {
		app.clusters.refresh(entry.key);
	}
	return state;
}
