import { access, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import { asGuest, type Connection } from '../connection/connection.ts';
import { connectionFormat, parseConnections } from '../connection/connection-format.ts';
import { withVersion, type StoredFields } from '../../base/stored-format.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readTextIfExists } from '../../base/node/read-file.ts';
import { writeOwnFile } from '../../base/node/write-file.ts';
import { configFolder } from '../../base/node/state-folder.ts';

/** File with the user's connections, shared by the editor and the command line. Contains no secrets. */
export function userConnectionsFile(env: NodeJS.ProcessEnv = process.env): string {
	return join(configFolder(env), 'connections.json');
}

/** The connections saved in `file`; empty if the file does not exist. */
export async function loadConnections(file: string): Promise<Connection[]> {
	const value = await readJsonWithComments(file);
	return value === undefined ? [] : parseConnections(value, file);
}

/**
 * Replaces the connection called `name`, adds it, or removes it. Other entries and unknown fields stay. Throws `ExpectedError`
 * and writes nothing if an entry cannot be read.
 */
export async function replaceConnection(file: string, name: string, connection?: Connection): Promise<void> {
	const value = await readJsonWithComments(file);
	const known = value === undefined ? [] : parseConnections(value, file);
	// Safe because `parseConnections` accepted it.
	const stored = (value ?? []) as readonly StoredFields[];
	const entries = stored.filter(entry => entry['name'] !== name && entry['name'] !== connection?.name);
	if (connection) {
		const index = known.findIndex(each => each.name === name);
		const unknown = Object.entries(stored[index] ?? {}).filter(
			([key]) => key !== 'format' && !Object.hasOwn(known[index] ?? {}, key),
		);
		entries.push(withVersion(connectionFormat, { ...Object.fromEntries(unknown), ...connection }));
	}
	await writeOwnFile(file, `${JSON.stringify(entries, undefined, '\t')}\n`);
}

/** Connections from a repository, and the file that contains them. */
export interface TeamConnections {
	readonly file: string;
	readonly connections: readonly Connection[];
}

/**
 * Reads `quorum.connections` from the nearest `.vscode/settings.json`, up to the root of the repository; outside a
 * repository only from `folder`. Throws `ExpectedError` if the file belongs to another user: it determines who receives
 * a password.
 */
export async function loadTeamConnections(folder: string): Promise<TeamConnections | undefined> {
	const root = (await repositoryOf(folder)) ?? folder;
	for (let at = folder; ; at = dirname(at)) {
		const file = join(at, '.vscode', 'settings.json');
		const settings = await readJsonWithComments(file);
		if (settings !== undefined) {
			const value = Object(settings)['quorum.connections'] as unknown;
			await refuseOthers(file, value);
			return { file, connections: value === undefined ? [] : parseConnections(value, file).map(asGuest) };
		}
		if (at === root) {
			return undefined;
		}
	}
}

/** `.git` is a file in a worktree and a directory in a clone. */
async function repositoryOf(folder: string): Promise<string | undefined> {
	try {
		await access(join(folder, '.git'));
		return folder;
	} catch {
		// Missing or not readable: not a repository of this user.
		const parent = dirname(folder);
		return parent === folder ? undefined : repositoryOf(parent);
	}
}

/** Like Git with `safe.directory`. Windows has no user IDs. */
async function refuseOthers(file: string, connections: unknown): Promise<void> {
	const own = [process.getuid?.(), Number(process.env['SUDO_UID']), 0];
	if (connections !== undefined && process.getuid && !own.includes((await stat(file)).uid)) {
		throw new ExpectedError(
			t(
				'{0} belongs to another user, who could choose where your password is sent. Its connections are not used.',
				file,
			),
		);
	}
}

async function readJsonWithComments(file: string): Promise<unknown> {
	const text = await readTextIfExists(file);
	if (text === undefined) {
		return undefined;
	}
	const errors: ParseError[] = [];
	const value: unknown = parse(text, errors, { allowTrailingComma: true });
	const [error] = errors;
	if (error) {
		throw new ExpectedError(
			t('{0} is not valid JSON: {1} at offset {2}.', file, printParseErrorCode(error.error), error.offset),
		);
	}
	return value;
}
