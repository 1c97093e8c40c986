import { isDeepStrictEqual } from 'node:util';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import { userConnection, type SavedConnection } from '../connection/saved-connection.ts';
import { ownCopyOf } from './own-copy.ts';

/** What unlocking does, for the user to confirm. */
export function unlockOffer({ origin, connection }: SavedConnection): {
	readonly label: string;
	readonly sentences: readonly [string, ...string[]];
} {
	const { name, endpoints, discoverySrv } = connection;
	const effect = t('Plans can then change the cluster. Each plan is shown first and requires your confirmation.');
	if (origin === 'user') {
		return { label: t('Unlock for Operations'), sentences: [t('{0} is read-only. Unlock it?', name), effect] };
	}
	return {
		label: t('Copy Connection and Unlock'),
		sentences: [
			t('{0} is defined in the workspace settings and stays read-only. Copy it to your own connections?', name),
			t('Check that this is your cluster: {0}', discoverySrv ?? endpoints.join(', ')),
			effect,
		],
	};
}

/** Unlocks a user connection, or saves an unlocked copy of a workspace connection. Only after the user has confirmed. */
export async function unlock(app: App, saved: SavedConnection): Promise<SavedConnection> {
	const unlocked = { ...saved.connection, access: 'operations' } as const;
	// The user can have unlocked it in the sidebar meanwhile.
	await demandUnchanged(app, saved, unlocked);
	const own = (await app.connections.all()).filter(({ origin }) => origin === 'user').map(each => each.connection);
	const connection = saved.origin === 'user' ? unlocked : ownCopyOf(resolvePaths(saved), own);
	const kept = await app.connections.secretsOf(userConnection(connection));
	const isNew = !own.some(({ name }) => name === connection.name);
	return app.connections.save(connection, { ...(await app.connections.secretsOf(saved)), ...(isNew ? {} : kept) });
}

/** A question on a page does not block the window: meanwhile, a connection can be locked, edited or marked as production. */
export async function demandUnchanged(
	app: App,
	{ key, connection }: SavedConnection,
	alsoAccepted = connection,
): Promise<void> {
	const now = (await app.connections.all()).find(each => each.key === key)?.connection;
	if (!isDeepStrictEqual(now, connection) && !isDeepStrictEqual(now, alsoAccepted)) {
		throw new ExpectedError(t('Connection "{0}" has changed in the meantime. No changes were made.', connection.name));
	}
}
