import { formatBytes } from '../../../base/bytes.ts';
import type { Line } from '../../analysis/database-screen.ts';
import { t } from '../../../base/localize.ts';
import { storedAlarms, authOf, clusterOf, membersOf } from '../../format/cluster-buckets.ts';
import type { Database } from '../../format/database.ts';
import { compactRevisionOf } from '../../format/hash-kv.ts';
import { metaOf } from '../../format/meta-bucket.ts';
import type { KineStore } from '../../format/sqlite/kine-store.ts';
import { newestStoredRevision } from '../../format/stored-keys.ts';

/** Overview of a database from its small buckets and the last page of the keys. */
export function overviewLines(database: Database, fileBytes: number): Line[] {
	const { meta, pageSize } = database.pages;
	const stored = metaOf(database);
	const cluster = clusterOf(database);
	const auth = authOf(database);
	const texts: readonly (readonly [title: string, text: string | number | undefined])[] = [
		[t('file'), formatBytes(fileBytes)],
		[t('database'), t('{0}, page size {1}', formatBytes(database.sizeBytes), formatBytes(pageSize))],
		[t('revision'), newestStoredRevision(database)],
		[t('compact revision'), noneBelowZero(compactRevisionOf(database))],
		[t('transaction ID'), meta.txid],
		[t('consistent index'), stored.consistentIndex],
		[t('term'), stored.term],
		[t('cluster version'), cluster.version],
		[t('storage version'), stored.storageVersion],
		[t('downgrade target'), cluster.downgradeTo],
		[t('members'), listOf(Array.from(membersOf(database), storedMemberInWords))],
		[t('voters'), listOf(stored.confState?.voters ?? [])],
		[t('learners'), listOf(stored.confState?.learners ?? [])],
		[t('alarms'), listOf(Array.from(storedAlarms(database), ({ memberId, alarm }) => `${alarm} ${memberId}`))],
		[
			t('authentication'),
			auth.enabled ? t('on, {0} {0|user|users}, {1} {1|role|roles}', auth.users.length, auth.roles.length) : t('off'),
		],
	];
	return texts.flatMap(([title, text]) => (text === undefined ? [] : [{ title, text: String(text) }]));
}

export function sqliteOverviewLines(store: KineStore): Line[] {
	const { fileBytes, wal } = store.file;
	return [
		{ title: t('file'), text: formatBytes(fileBytes) },
		{ title: t('datastore'), text: 'SQLite' },
		{ title: t('WAL size'), text: wal.bytes === undefined ? t('none') : formatBytes(wal.bytes) },
		{ title: t('revision'), text: String(store.newestRevision()) },
		{ title: t('compact revision'), text: String(noneBelowZero(store.compactRevision())) },
	];
}

export function storedMemberInWords({ id, name, isLearner }: { id: string; name: string; isLearner: boolean }): string {
	return [name, id, ...(isLearner ? [t('learner')] : [])].filter(Boolean).join(' ');
}

function listOf(texts: readonly string[]): string | undefined {
	return texts.length === 0 ? undefined : texts.join(', ');
}

/** Servers report -1 before the first compaction. */
function noneBelowZero(revision: number): string | number {
	return revision < 0 ? t('none') : revision;
}
