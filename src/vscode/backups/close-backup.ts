import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';

/** Removes a backup from the clusters; the file is not changed. */
export async function closeBackup(app: App, backup?: unknown): Promise<void> {
	const key = clusterKeyOf(backup);
	for (const each of key === undefined ? app.backups.all().map(({ key: open }) => open) : [key]) {
		app.backups.close(each);
		app.session.forget(each);
	}
}
