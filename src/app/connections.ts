import {
	loadConnections,
	loadTeamConnections,
	replaceConnection,
	userConnectionsFile,
} from '../etcd/client/connections.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';

export { userConnectionsFile };

/** The user's connections, shared by the editor and the command line. */
export function userConnections(): Promise<Connection[]> {
	return loadConnections(userConnectionsFile());
}

/** Adds the connection, or replaces the one with the same or the former name. */
export function saveUserConnection(connection: Connection, formerName = connection.name): Promise<void> {
	return replaceConnection(userConnectionsFile(), formerName, connection);
}

export function removeUserConnection(name: string): Promise<void> {
	return replaceConnection(userConnectionsFile(), name);
}

/** Finds a connection by name: the user's own, or one from the repository of `folder`, with its file. */
export async function findConnection(
	name: string,
	folder: string,
): Promise<{ readonly connection: Connection; readonly file?: string }> {
	const own = await userConnections();
	const connection = own.find(each => each.name === name);
	if (connection) {
		return { connection };
	}
	const team = await loadTeamConnections(folder);
	const found = team?.connections.find(each => each.name === name);
	if (!team || !found) {
		const names = [...own, ...(team?.connections ?? [])].map(each => each.name).join(', ');
		throw new ExpectedError(
			t('Connection "{0}" not found. Available connections: {1}.', name, names === '' ? t('none') : names),
		);
	}
	return { connection: found, file: team.file };
}
