import { asGuest, type Connection } from '../../etcd/connection/connection.ts';

/** A connection and its location: with the user, or in the settings of the workspace. */
export interface SavedConnection {
	readonly key: string;
	readonly origin: 'user' | 'workspace';
	readonly connection: Connection;
	/** Base of its relative paths, as a URI. */
	readonly folder?: string;
}

export function userConnection(connection: Connection): SavedConnection {
	return { key: `user:${connection.name}`, origin: 'user', connection };
}

export function workspaceConnection(connection: Connection, folder: string | undefined): SavedConnection {
	const key = `workspace:${folder ?? ''}:${connection.name}`;
	return { key, origin: 'workspace', connection: asGuest(connection), ...(folder !== undefined && { folder }) };
}

/**
 * Key of a secret in the secret storage. For a workspace connection it includes everything that determines the receiver of
 * the password, so that a changed endpoint does not get it.
 */
export function secretName({ key, origin, connection }: SavedConnection, kind: 'password' | 'passphrase'): string {
	const { endpoints, discoverySrv, caFile, serverName, skipVerify, user, keyFile } = connection;
	const receiver = [endpoints, discoverySrv, caFile, serverName, skipVerify, user, keyFile].map(each => each ?? '');
	return `quorum.${kind}:${key}${origin === 'workspace' ? `:${JSON.stringify(receiver)}` : ''}`;
}
