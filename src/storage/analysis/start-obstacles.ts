import { t } from '../../base/localize.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import type { Copy } from './copy-conflicts.ts';

/** What etcd said about its data when it last exited. `rejected`: it can read the files, but they do not fit its peers. */
export interface LoggedDataFault {
	readonly kind: 'damaged' | 'rejected';
	readonly because: string;
}

export type LoggedDisk = Copy & { readonly loggedFault?: LoggedDataFault | undefined };

/** Why a member cannot start with its files and vote. */
export interface StartObstacle {
	readonly kind: 'no-database' | 'no-log' | 'damaged' | 'log-incomplete' | 'log-cut' | 'rejected';
	readonly message: string;
}

/** The one judgment of whether a member can start with its files: it can if the list is empty. */
export function findStartObstacles(disk: LoggedDisk): StartObstacle[] {
	const { database, log, damages, loggedFault } = disk;
	const obstacles: StartObstacle[] = [];
	if (!database) {
		obstacles.push({ kind: 'no-database', message: t('No readable database found.') });
	}
	if (log?.lastIndex === undefined) {
		const message = t('No readable WAL found. The database can only be restored as a snapshot.');
		obstacles.push({ kind: 'no-log', message });
	}
	if (damages.kept.some(({ atEnd }) => !atEnd) || damages.count > damages.kept.length) {
		obstacles.push({ kind: 'damaged', message: t('The files are damaged.') });
	}
	if (isLogIncomplete(disk)) {
		obstacles.push({ kind: 'log-incomplete', message: t('Entries are missing between the database and the WAL.') });
	}
	// The files say it more exactly.
	if (loggedFault && obstacles.length === 0) {
		const message = t(
			'The log of etcd says that {0}. If you have repaired the files since, start etcd once and assess again.',
			loggedFault.because,
		);
		obstacles.push({ kind: loggedFault.kind, message });
	}
	if (damages.kept.some(({ isCut }) => isCut)) {
		const message = t('The WAL is truncated. The member would vote although it has lost committed entries.');
		obstacles.push({ kind: 'log-cut', message });
	}
	return obstacles;
}

/** How a database and a WAL do not fit together. `index` is that of the WAL. */
export interface LogMismatch {
	readonly kind: 'before-first-entry' | 'before-snapshot' | 'after-last-entry';
	readonly applied: number;
	readonly index: number;
}

type Files = Pick<MemberDisk, 'log' | 'database' | 'leftovers' | 'isMixed'>;

/**
 * At its start, etcd needs a database that has reached the last raft snapshot, and a WAL that continues the database. Files from
 * different points in time need not fit.
 */
export function findLogMismatch({ log, database, leftovers, isMixed }: Files): LogMismatch | undefined {
	const applied = database?.consistentIndex;
	if (!log || applied === undefined || isMixed) {
		return undefined;
	}
	const { firstIndex = 0, lastIndex = 0, snapshotIndex = 0 } = log;
	// etcd stores a received snapshot as `*.snap.db`, and takes it for its database at the next start.
	const received = `${snapshotIndex.toString(16).padStart(16, '0')}.snap.db`;
	if (applied < snapshotIndex && leftovers.some(path => path.endsWith(received))) {
		return undefined;
	}
	if (applied < firstIndex - 1) {
		return { kind: 'before-first-entry', applied, index: firstIndex };
	}
	if (applied < snapshotIndex) {
		return { kind: 'before-snapshot', applied, index: snapshotIndex };
	}
	// The WAL can be empty after a snapshot was received.
	const last = Math.max(lastIndex, snapshotIndex);
	return applied > last ? { kind: 'after-last-entry', applied, index: last } : undefined;
}

/** Whether entries are missing in the WAL, or between the database and the WAL. */
export function isLogIncomplete(files: Files): boolean {
	return files.log?.gapAfter !== undefined || findLogMismatch(files) !== undefined;
}
