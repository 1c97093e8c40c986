import type { App } from '../app.ts';

/** Shows who changed an object, from a backup: that of the tree item, or that which the open file describes. */
export default async function showObjectHistory(app: App, cluster?: unknown, object?: unknown): Promise<unknown> {
	return (await import('../backups/object-history.ts')).showObjectHistory(app, cluster, object);
}
