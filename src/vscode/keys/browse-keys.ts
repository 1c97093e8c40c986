import { commands } from 'vscode';
import type { App } from '../app.ts';
import { openKeysAt } from './keys-of.ts';

/** Connects, and adds the keys to the cluster in the sidebar. Returns the number of keys. */
export async function browseKeys(app: App, cluster?: unknown): Promise<number | undefined> {
	const keys = (await openKeysAt(app, cluster))?.keys;
	if (keys) {
		await commands.executeCommand('quorum.clusters.focus');
	}
	return keys?.count('');
}
