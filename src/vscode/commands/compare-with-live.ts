import type { App } from '../app.ts';

/** Compares an object of a backup with a live cluster, or lists all objects that differ. */
export default async function compareWithLive(app: App, backup?: unknown, live?: unknown): Promise<unknown> {
	return (await import('../backups/compare-with-live.ts')).compareWithLive(app, backup, live);
}
