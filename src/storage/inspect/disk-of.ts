import { basename } from 'node:path';
import type {
	DiskDamage,
	DiskPart,
	MemberDisk,
	StoredDatabase,
	StoredLog,
	StoredSnap,
} from '../../model/disk-facts.ts';
import { ExpectedError } from '../../base/errors.ts';
import { findLogMismatch, isLogIncomplete } from '../analysis/start-obstacles.ts';
import type { Snap } from '../format/snap-file.ts';
import { parseWalName } from '../format/wal/wal-log.ts';
import type { WalSummary } from '../format/wal/wal-summary.ts';
import { sqliteDiskOf } from './sqlite-disk.ts';
import { storedDatabase } from './stored-database.ts';
import { newestSnap, readWal } from './indexes.ts';
import { printable } from './printable.ts';
import type { FileDamage, Target } from './target.ts';

/** Maximum number kept per kind; all are counted. */
const maxDamages = 100;
const maxUncommitted = 1000;

/** What is missing if a folder is not readable. */
const partsOfFolder: Readonly<Record<'snap' | 'wal', readonly DiskPart[]>> = {
	snap: ['database', 'snap'],
	wal: ['wal'],
};

/** Collects all facts from the files of one member; reads every page of the database and every record of the WAL. */
export async function diskOf(target: Target, signal: AbortSignal): Promise<MemberDisk> {
	const { files } = target;
	if (files.wal.length + files.snaps.length + files.unreadable.length === 0 && target.isSqlite) {
		return sqliteDiskOf(target, signal);
	}
	const unread = files.unreadable.flatMap(({ folder, reason }) =>
		partsOfFolder[folder].map(part => ({ part, reason })),
	);
	const reading = async <T>(part: DiskPart, read: () => Promise<T>): Promise<T | undefined> => {
		try {
			return await read();
		} catch (error) {
			// A single file has no further facts.
			if (
				!(error instanceof ExpectedError) ||
				signal.aborted ||
				files.wal.length + files.snaps.length + unread.length === 0
			) {
				throw error;
			}
			unread.push({ part, reason: error.message });
			return undefined;
		}
	};
	const lastWalPath = files.wal.at(-1);
	const lastWal = lastWalPath === undefined ? undefined : await reading('wal', async () => target.file(lastWalPath));
	const walModifiedAt = lastWal?.modifiedAt();
	const database =
		files.database === undefined ? undefined : await reading('database', () => storedDatabase(target, signal));
	const wal = lastWal && (await reading('wal', () => readWal(target, signal)));
	const snap = await reading('snap', async () => newestSnap(target));
	const { memberId, clusterId } = wal?.metadata ?? {};
	const memberName = database?.members.find(({ id }) => id === memberId)?.name;
	const log = wal && logOf(wal, database?.consistentIndex);
	const disk: MemberDisk = {
		document: target.path,
		...(memberId !== undefined && { memberId }),
		...(clusterId !== undefined && { clusterId }),
		...(memberName !== undefined && memberName !== '' && { memberName }),
		...(database && { database: withVotersOf(log, database) }),
		...(log && { log }),
		...(snap && { snap: storedSnap(snap) }),
		walFiles: files.wal.length,
		snapFiles: files.snaps.length,
		leftovers: files.leftovers,
		...(files.nodeSnapshots && { nodeSnapshots: files.nodeSnapshots }),
		damages: {
			count: target.damageCount,
			kept: target.damages.slice(0, maxDamages).map(damage => damageOf(damage, target, wal)),
		},
		unread,
		isMixed: target.isMixed,
	};
	// Between the reads, a running etcd can take a snapshot or begin a WAL file that was not listed.
	return lastWal?.modifiedAt() !== walModifiedAt && findLogMismatch(disk) ? { ...disk, isMixed: true } : disk;
}

/**
 * A restore leaves the voters of the old cluster in the database until the next change of members. Raft starts with those of
 * the snapshot in its log.
 */
function withVotersOf(log: StoredLog | undefined, database: StoredDatabase): StoredDatabase {
	const { confState, snapshotIndex = 0, lastChangeIndex = 0 } = log ?? {};
	const isCurrent =
		log &&
		!isLogIncomplete({ log, database, leftovers: [], isMixed: false }) &&
		lastChangeIndex <= snapshotIndex &&
		snapshotIndex <= (database.consistentIndex ?? 0);
	return confState && database.confState && isCurrent ? { ...database, confState } : database;
}

function logOf(wal: WalSummary, consistentIndex: number | undefined): StoredLog {
	const { firstIndex, lastIndex, lastTerm, gapAfter, lastChangeIndex, state, snapshot } = wal;
	const committed = Math.max(state?.commit ?? 0, consistentIndex ?? 0);
	const { voters, learners } = snapshot?.confState ?? {};
	return {
		...(firstIndex !== undefined && { firstIndex }),
		...(lastIndex !== undefined && { lastIndex }),
		...(lastTerm !== undefined && { lastTerm }),
		...(state && { term: state.term, commitIndex: state.commit, vote: state.vote }),
		...(snapshot && { snapshotIndex: snapshot.index }),
		...(voters && learners && { confState: { voters, learners } }),
		...(gapAfter !== undefined && { gapAfter }),
		...(lastChangeIndex !== undefined && { lastChangeIndex }),
		uncommitted: {
			count: Math.max(0, (lastIndex ?? 0) - committed),
			kept: wal.window
				.behind(committed)
				.slice(0, maxUncommitted)
				.map(({ index, term, kind, keys }) => ({ index, term, request: kind ?? 'unknown', keys: keys.map(printable) })),
		},
	};
}

function storedSnap({ index, term, confState, store }: Snap): StoredSnap {
	const { voters, learners } = confState ?? {};
	return { index, term, ...(voters && learners && { confState: { voters, learners } }), ...(store && { v2: store }) };
}

function damageOf(
	{ file, offset, page, message, end }: FileDamage,
	target: Target,
	wal: WalSummary | undefined,
): DiskDamage {
	const isWal = parseWalName(basename(file)) !== undefined;
	const part = file === target.files.database ? 'database' : isWal ? 'wal' : 'snap';
	const last = wal?.lastIntact;
	const isLast = isWal && last !== undefined && file === target.files.wal.at(-1) && isBehind(last, file, offset);
	return {
		...{ part, file, offset, message },
		...(page !== undefined && { page }),
		...(isLast && end !== undefined && { atEnd: true }),
		...(isLast && end === 'cut' && { isCut: true }),
	};
}

function isBehind(last: { readonly file: string; readonly offset: number }, file: string, offset: number): boolean {
	return last.file !== file || offset > last.offset;
}
