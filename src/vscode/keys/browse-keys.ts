import { commands } from 'vscode';
import { searchRoots } from '../../keys/key-roots.ts';
import type { App } from '../app.ts';
import { openKeysAt } from './keys-of.ts';

/** Connects, and adds the keys to the cluster in the sidebar. Returns the number of keys that the user may read. */
export async function browseKeys(app: App, cluster?: unknown): Promise<number | undefined> {
	const keys = (await openKeysAt(app, cluster))?.keys;
	if (keys) {
		await commands.executeCommand('quorum.clusters.focus');
	}
	return keys && (await searchRoots(keys, app.openKeys.rootsOf(keys), '', 1)).count;
}
