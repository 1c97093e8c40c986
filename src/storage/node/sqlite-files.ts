import { existsSync, lstatSync, realpathSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { storedPathOf } from '../../base/node/archive/unpacked-files.ts';
import { readHead } from '../../base/node/read-file.ts';
import { isDatabase, isSqlite } from '../../base/packed-form.ts';
import type { Reader } from '../format/reader.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';

const headBytes = 32;
const journalHeaderBytes = 28;
const compressions: readonly string[] = ['.gz', '.zst', '.xz'];

/** A `state.db` whose header is damaged still counts. */
export function isSqliteFile(path: string, file: Reader): boolean {
	const head = file.read(0, headBytes);
	return isSqlite(head) || (basename(path) === 'state.db' && head.length > 0 && !isDatabase(head));
}

/** Whether a file is the database of K3s, its WAL or its journal, and not another SQLite database. The first page has the schema. */
export function isOfKine(path: string, head: Uint8Array): boolean {
	const name = withoutCompression(path);
	const isNamed = basename(name).startsWith('state.db');
	const bytes = Buffer.from(head.buffer, head.byteOffset, head.length);
	const isWal = name.endsWith('-wal') && (isNamed || /^377f068[23]/.test(bytes.toString('hex', 0, 4)));
	return (
		isWal ||
		(isNamed && name.endsWith('-journal')) ||
		(isSqlite(head) && (isNamed || bytes.includes('CREATE TABLE kine')))
	);
}

/** The database that a `-wal`, `-shm` or `-journal` file belongs to; any other path is unchanged. */
export function sqliteDatabaseOf(path: string): string {
	return path.replace(/(\.(?:db|sqlite3?)(?:\.\w+)?)-(?:wal|shm|journal)(\.(?:gz|zst|xz))?$/, '$1$2');
}

/** Throws if the WAL is there, but it or the database is compressed by itself: the newest changes would be missing. */
export function findSqliteWal(database: string): string | undefined {
	const wal = findBeside(database, '-wal');
	const unread = wal === undefined ? findUnreadWal(database) : undefined;
	if (unread !== undefined) {
		throw new ExpectedError(
			t(
				'The newest changes of {0} are in {1}, and Quorum cannot read them together while one is compressed. Unpack both into one folder, and name that folder. If that WAL is of another copy, move the database to a folder of its own.',
				database,
				unread,
			),
		);
	}
	return wal;
}

function findUnreadWal(database: string): string | undefined {
	const plain = withoutCompression(database);
	// Beside a database that is not compressed, a WAL that is not compressed belongs to that one.
	const isTaken = plain !== database && sizeOf(plain) > 0;
	const suffixes = isTaken ? compressions : ['', ...compressions];
	return suffixes.map(suffix => `${plain}-wal${suffix}`).find(path => sizeOf(path) > 0);
}

function sizeOf(path: string): number {
	const stored = storedPathOf(path);
	// A path into an archive exists only if that member is unpacked.
	return existsSync(stored) ? statSync(stored).size : 0;
}

function withoutCompression(path: string): string {
	const suffix = compressions.find(each => path.endsWith(each));
	return suffix === undefined ? path : path.slice(0, -suffix.length);
}

/** To commit, SQLite deletes or empties the rollback journal, or fills its header with zeros. */
export function hasOpenJournal(database: string): boolean {
	const journal = findBeside(database, '-journal');
	const head = journal === undefined ? undefined : readHead(storedPathOf(journal));
	return head?.subarray(0, journalHeaderBytes).some(byte => byte !== 0) ?? false;
}

/** Beside the database, or beside the file that it links to, where SQLite keeps it. */
function findBeside(database: string, suffix: string): string | undefined {
	const stored = storedPathOf(database);
	const isLink = lstatSync(stored, { throwIfNoEntry: false })?.isSymbolicLink() === true;
	const path = `${isLink ? realpathSync(stored) : database}${suffix}`;
	// Of a compressed file, only the content is unpacked.
	const isBeside = stored === database || storedPathOf(path) !== path;
	return isBeside && lstatSync(storedPathOf(path), { throwIfNoEntry: false }) ? path : undefined;
}
