import { window } from 'vscode';
import { findRoots, mayRead, type KeyRoot } from '../../keys/key-roots.ts';
import { LiveKeys } from '../../keys/live-keys.ts';
import { t } from '../../base/localize.ts';
import { bytesOf, mapKeyOf } from '../../storage/format/live-keys.ts';
import { decodeText } from '../../storage/format/value-kind.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import { chooseDirectConnection } from '../ui/choose-direct-connection.ts';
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
async function keysOf(app: App, saved: SavedConnection): Promise<LiveKeys | undefined> {
	const opened = app.openKeys.of(saved);
	const secrets = opened ? {} : await secretsFor(app, saved);
	if (opened || !secrets) {
		return opened;
	}
	const connection = await app.clusters.connectionOf(saved);
	let keys: LiveKeys | undefined = undefined;
	const findLastKnown = async () => {
		const now = keys && (await findConnectionOf(app, keys));
		return now && (await app.clusters.connectionOf(now)).lastKnown;
	};
	keys = await LiveKeys.open(connection, secrets, readRunSettings().timeoutMs, findLastKnown);
	let roots: readonly KeyRoot[] = [];
	try {
		roots = await findRoots(keys, connection.user);
		roots = roots.length > 0 ? roots : await askForPrefix(keys);
	} finally {
		if (roots.length === 0) {
			keys.close();
		} else {
			app.openKeys.add(saved, keys, roots);
		}
	}
	return app.openKeys.of(saved);
}

/** The connection can have been renamed since its keys were opened. */
export async function findConnectionOf(app: App, keys: LiveKeys): Promise<SavedConnection | undefined> {
	return (await app.connections.all()).find(each => app.openKeys.of(each) === keys);
}

/** Empty if the user cancels. */
async function askForPrefix(keys: LiveKeys): Promise<KeyRoot[]> {
	for (let prompt = t('This etcd user cannot read all keys. Enter a prefix that it can read, such as /app/.'); ;) {
		const typed = await window.showInputBox({ prompt, ignoreFocusOut: true });
		if (!typed) {
			return [];
		}
		if (await mayRead(keys, encodeName(typed))) {
			return [{ name: encodeName(typed), isPrefix: true }];
		}
		prompt = t('This etcd user cannot read all keys with that prefix. Enter a longer or another one.');
	}
}

/** The keys of the connection of a tree node or of the user's choice, and the folder of the node as text. */
export async function openKeysAt(
	app: App,
	node: unknown,
): Promise<(Pick<KeyTarget, 'saved' | 'keys'> & { readonly prefix: string }) | undefined> {
	const saved = await chooseDirectConnection(app, node);
	const keys = saved && (await keysOf(app, saved));
	const { name, isPrefix } = Object(node) as Partial<KeyTarget>;
	const prefix = (isPrefix && name !== undefined && decodeText(bytesOf(name))) || '';
	return saved && keys && { saved, keys, prefix };
}

/** The key of a tree node; otherwise asks for the connection and the key. */
export async function keyTargetOf(app: App, node: unknown): Promise<KeyTarget | undefined> {
	const place = await openKeysAt(app, node);
	const { name: given, isPrefix = false } = Object(node) as { readonly name?: unknown; readonly isPrefix?: boolean };
	const prompt = t('Key, or a prefix that ends with /');
	const name =
		typeof given === 'string'
			? given
			: place && encodeName((await window.showInputBox({ prompt, ignoreFocusOut: true })) ?? '');
	// A row says what it is: the name of a single key can end with a slash, too.
	return place && name ? { ...place, name, isPrefix: name === given ? isPrefix : name.endsWith('/') } : undefined;
}

/** A typed key in the form of `mapKeyOf`. */
export function encodeName(typed: string): string {
	return mapKeyOf(new TextEncoder().encode(typed));
}
