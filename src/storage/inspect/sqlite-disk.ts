import { finish } from '../../base/node/yielding.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import { keyStatistics } from '../format/key-statistics.ts';
import { checkSqlite } from '../format/sqlite/sqlite-check.ts';
import { hasOpenJournal } from '../node/sqlite-files.ts';
import { keySpaceOf, tokenHashesOf } from './stored-database.ts';
import type { Target } from './target.ts';

/** Maximum number kept; all are counted. */
const maxDamages = 100;

/** The facts of a `state.db`; reads every page. A running K3s would disturb each repetition too, so there is none. */
export async function sqliteDiskOf(target: Target, signal: AbortSignal): Promise<MemberDisk> {
	const store = await target.openKine(signal);
	const { file } = store;
	await finish(store.whole(checkSqlite(file)), signal);
	const statistics = await finish(keyStatistics(store), signal);
	target.take(store);
	const { pageCount, freePages } = file.header;
	return {
		document: target.path,
		sqlite: {
			path: target.databasePath,
			sizeBytes: pageCount * file.pageSize,
			freeBytes: freePages * file.pageSize,
			...(file.wal.bytes !== undefined && { walBytes: file.wal.bytes }),
			revision: store.newestRevision(),
			compactRevision: store.compactRevision(),
			lacksWal: file.lacksWal,
			...(hasOpenJournal(target.databasePath) && { hasOpenJournal: true }),
			isMixed: target.isMixed,
			...tokenHashesOf(statistics),
			keySpace: keySpaceOf(statistics),
		},
		walFiles: 0,
		snapFiles: 0,
		leftovers: [],
		damages: {
			count: target.damageCount,
			kept: target.damages.slice(0, maxDamages).map(({ end: _, ...damage }) => ({ part: 'database', ...damage })),
		},
		unread: [],
		isMixed: false,
	};
}
