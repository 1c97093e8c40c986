import { lstatSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isNodeSnapshotName, type NodeSnapshot } from '../../model/shapes/node-snapshots.ts';
import { parseWalName } from '../format/wal/wal-log.ts';
import { findK3sData, isFolder, SeveralCandidates } from './candidates.ts';
import { sqliteDatabaseOf } from './sqlite-files.ts';
import { packedPathOf, storedPathOf } from '../../base/node/archive/unpacked-files.ts';

/** The etcd files at a path, with paths that the user can open. */
export interface EtcdFiles {
	readonly database?: string;
	/** In sequence order. */
	readonly wal: readonly string[];
	/** Newest first. */
	readonly snaps: readonly string[];
	/** Other relevant files: renamed snapshots and incomplete transfers. */
	readonly leftovers: readonly string[];
	/** Saved by plans beside the folder `member`. Missing if there is none. */
	readonly nodeSnapshots?: NodeSnapshot[];
	readonly unreadable: readonly { readonly folder: 'snap' | 'wal'; readonly reason: string }[];
}

/**
 * Finds the files in a data directory (`/var/lib/etcd`), its `member`, `member/snap`, or `member/wal`. A file is
 * classified by name as a database, WAL file, or `.snap` file. Any other folder stands for the only database or snapshot of K3s
 * in it.
 */
export function findEtcdFiles(path: string): EtcdFiles {
	if (!isDirectory(path)) {
		return fileAlone(sqliteDatabaseOf(path));
	}
	const names = namesIn(path);
	if (names.includes('member')) {
		const nodeSnapshots = names.filter(isNodeSnapshotName).flatMap(name => readNodeSnapshot(join(path, name)));
		return { ...findEtcdFiles(join(path, 'member')), ...(nodeSnapshots.length > 0 && { nodeSnapshots }) };
	}
	const unreadable: EtcdFiles['unreadable'][number][] = [];
	const paths = names.map(name => join(path, name));
	for (const folder of (['snap', 'wal'] as const).filter(name => names.includes(name))) {
		try {
			paths.push(...pathsBelow(join(path, folder)));
		} catch (error) {
			// Continues with the other folders and reports this one.
			unreadable.push({ folder, reason: expectedMessage(error) });
		}
	}
	// In the folder `server` of K3s, `db` is a folder.
	const found = sort(paths.filter(each => each !== join(path, 'db') || !isFolder(each)));
	const isNothing = found.database === undefined && found.wal.length === 0 && found.snaps.length === 0;
	const candidates = isNothing && unreadable.length === 0 ? findK3sData(path) : [];
	if (candidates.length > 1 || candidates.some(each => packedPathOf(each)?.inner === '')) {
		throw new SeveralCandidates(path, candidates);
	}
	if (candidates[0] !== undefined) {
		return findEtcdFiles(candidates[0]);
	}
	if (isNothing) {
		const reasons = unreadable.map(({ reason }) => reason);
		throw new ExpectedError([t('No etcd files found in {0}: no db, no WAL, no snapshot.', path), ...reasons].join(' '));
	}
	return { ...found, unreadable };
}

/** Empty if etcdctl has renamed the file meanwhile. */
function readNodeSnapshot(path: string): NodeSnapshot[] {
	try {
		const stats = lstatSync(storedPathOf(path), { throwIfNoEntry: false });
		return stats?.isFile() ? [{ path, sizeBytes: stats.size }] : [];
	} catch (error) {
		throw new ExpectedError(t('Cannot read path {0}: {1}', path, messageOf(error)));
	}
}

function expectedMessage(error: unknown): string {
	if (error instanceof ExpectedError) {
		return error.message;
	}
	throw error;
}

/** Empty if the path is a file. */
function pathsBelow(folder: string): string[] {
	return isDirectory(folder) ? namesIn(folder).map(name => join(folder, name)) : [];
}

/** The name of a file before it was compressed. */
export function plainNameOf(path: string): string {
	return basename(path).replace(/\.(?:gz|zst)$/, '');
}

function fileAlone(path: string): EtcdFiles {
	const isWal = parseWalName(plainNameOf(path)) !== undefined;
	const isSnap = path.endsWith('.snap');
	return {
		...(!isWal && !isSnap && { database: path }),
		wal: isWal ? [path] : [],
		snaps: isSnap ? [path] : [],
		leftovers: [],
		unreadable: [],
	};
}

function sort(paths: readonly string[]): Omit<EtcdFiles, 'unreadable'> {
	const database = paths.find(path => basename(path) === 'db');
	const wal = paths.filter(path => parseWalName(basename(path)) !== undefined);
	const snaps = paths.filter(path => path.endsWith('.snap'));
	const leftovers = paths.filter(path => /\.broken$|\.snap\.db$|db\.tmp/.test(basename(path)));
	return { ...(database !== undefined && { database }), wal: wal.sort(), snaps: snaps.sort().reverse(), leftovers };
}

function isDirectory(path: string): boolean {
	try {
		return statSync(storedPathOf(path)).isDirectory();
	} catch (error) {
		throw new ExpectedError(t('Cannot read path {0}: {1}', path, messageOf(error)));
	}
}

function namesIn(folder: string): string[] {
	try {
		return readdirSync(storedPathOf(folder));
	} catch (error) {
		throw new ExpectedError(t('Cannot read directory {0}: {1}', folder, messageOf(error)));
	}
}
