import { commands } from 'vscode';
import type { App } from '../app.ts';
import { chooseConnection } from '../ui/choose.ts';

/** Connects, and adds the keys to the cluster in the sidebar. Returns the number of keys. */
export async function browseKeys(app: App, cluster?: unknown): Promise<number | undefined> {
	const saved = await chooseConnection(app, cluster);
	const { keysOf } = await import('./keys-of.ts');
	const keys = saved && (await keysOf(app, saved));
	if (keys) {
		await commands.executeCommand('quorum.clusters.focus');
	}
	return keys?.count('');
}
