import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';

/** Removes a data directory from the view; the files are not changed. */
export async function closeDataDirectory(app: App, node?: unknown): Promise<void> {
	const key = clusterKeyOf(node);
	const closed = key === undefined ? app.dataDirectories.paths : [key];
	closed.forEach(path => app.dataDirectories.remove(path));
}
