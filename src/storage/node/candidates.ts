import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { storedPathOf } from '../../base/node/archive/unpacked-files.ts';
import { readHead } from '../../base/node/read-file.ts';
import { isDatabase, packingOf } from '../../base/packed-form.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { isOfKine } from './sqlite-files.ts';

/** An archive or folder that does not stand for one data directory or snapshot. Each path can be opened instead. */
export class SeveralCandidates extends ExpectedError {
	readonly paths: readonly string[];
	constructor(place: string, paths: readonly string[]) {
		super(
			paths.length === 1
				? t('{0} contains a compressed snapshot. Name it: {1}', place, localCommand(paths))
				: t('{0} contains several snapshots or data directories. Name one of them: {1}', place, localCommand(paths)),
		);
		this.paths = paths;
	}
}

/** K3s names its snapshots PREFIX-NODE-UNIXTIME. */
const zippedSnapshot = /-\d{10}\.zip$/;

/**
 * The databases and snapshots in a folder, by their content: those of K3s and RKE2 have no extension. The folder can also be
 * their data directory, or one on the way from there to `server/db/snapshots`.
 */
export function findK3sData(folder: string): string[] {
	const server = isFolder(join(folder, 'server')) ? join(folder, 'server') : folder;
	assertReadable(server);
	const db = isFolder(join(server, 'db')) ? join(server, 'db') : folder;
	const files = [db, join(db, 'snapshots')].filter(isFolder).flatMap(each => {
		assertReadable(each);
		return readdirSync(storedPathOf(each)).map(name => join(each, name));
	});
	const etcd = join(db, 'etcd');
	return [...(isFolder(join(etcd, 'member')) ? [etcd] : []), ...files.sort().filter(isStore)];
}

/** Whether a folder is the data directory of a server of K3s or RKE2, or its folder `server`. */
export function isK3sFolder(folder: string): boolean {
	const paths = ['server/db', 'db'].flatMap(db =>
		['state.db', 'snapshots', 'etcd'].map(name => join(folder, db, name)),
	);
	return paths.some(path => existsSync(path));
}

/** Whether a file is a part of such a server's data. */
export function isK3sData(path: string): boolean {
	return /[/\\]db[/\\](?:state\.db$|(?:snapshots|etcd)[/\\])/.test(path);
}

function isStore(path: string): boolean {
	const head = readHead(storedPathOf(path));
	if (head === undefined) {
		// Opening it reports why it is not readable.
		return path.endsWith('state.db');
	}
	const isZipped = zippedSnapshot.test(path) && packingOf(head) === 'zip';
	return isDatabase(head) || isZipped || (isOfKine(path, head) && !/-(?:wal|journal)$/.test(path));
}

/** False if it is not visible. */
export function isFolder(path: string): boolean {
	const stored = storedPathOf(path);
	return existsSync(stored) && statSync(stored).isDirectory();
}

/** Only root can read the folders of K3s. */
function assertReadable(folder: string): void {
	try {
		accessSync(storedPathOf(folder), constants.R_OK | constants.X_OK);
	} catch (error) {
		throw new ExpectedError(t('Cannot read directory {0}: {1}', folder, messageOf(error)));
	}
}
