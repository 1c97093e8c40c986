import { window } from 'vscode';
import { LiveKeys } from '../../keys/live-keys.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import { chooseConnection } from '../ui/choose.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { readRunSettings } from '../settings.ts';

export interface KeyTarget {
	readonly saved: SavedConnection;
	readonly keys: LiveKeys;
	/** As in `mapKeyOf`. */
	readonly name: string;
	readonly isPrefix: boolean;
}

/** The open keys of a connection; connects if there are none. `undefined` if the user cancels. */
export async function keysOf(app: App, saved: SavedConnection): Promise<LiveKeys | undefined> {
	const opened = app.openKeys.of(saved);
	const secrets = opened ? {} : await secretsFor(app, saved);
	if (opened || !secrets) {
		return opened;
	}
	const keys = await LiveKeys.open(await app.clusters.connectionOf(saved), secrets, readRunSettings().timeoutMs);
	try {
		await keys.count('');
	} catch (error) {
		keys.close();
		throw error;
	}
	app.openKeys.add(saved, keys);
	return keys;
}

/** The key of a tree node; otherwise asks for the connection and the key. */
export async function keyTargetOf(app: App, node: unknown): Promise<KeyTarget | undefined> {
	const saved = await chooseConnection(app, node);
	const keys = saved && (await keysOf(app, saved));
	const { name, isPrefix = false } = Object(node) as { readonly name?: unknown; readonly isPrefix?: boolean };
	const prompt = t('Key, or a prefix that ends with /');
	const typed = typeof name === 'string' ? name : keys && (await window.showInputBox({ prompt, ignoreFocusOut: true }));
	return saved && keys && typed ? { saved, keys, name: typed, isPrefix: isPrefix || typed.endsWith('/') } : undefined;
}
