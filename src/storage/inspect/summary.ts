import { formatBytes } from '../../base/bytes.ts';
import type { MemberDisk, StoredDatabase } from '../../model/disk-facts.ts';
import { t } from '../../base/localize.ts';
import { diskOf } from './disk-of.ts';
import { indexes } from './indexes.ts';
import type { Row, Subcommand } from './subcommand.ts';

/** Identity and position of the files; reads every page of the database. */
export const summary: Subcommand = {
	layout: 'card',
	columns: () => ({
		path: t('path'),
		database: t('database'),
		datastore: t('datastore'),
		size: t('size'),
		sizeInUse: t('in use'),
		walSize: t('WAL size'),
		txid: t('transaction ID'),
		revision: t('revision'),
		compactRevision: t('compact revision'),
		entries: t('entries'),
		keys: t('keys'),
		clusterVersion: t('cluster version'),
		...indexes.columns(),
		members: t('members'),
		removedMembers: t('removed members'),
		alarms: t('alarms'),
		leases: t('leases'),
		authentication: t('authentication'),
		tokenHashes: t('server token hash'),
		trailer: t('SHA-256 checksum'),
		walFiles: t('WAL files'),
		snapFiles: t('snapshot files'),
		leftovers: t('leftover files'),
		problems: t('problems'),
	}),
	async *rows(target, _options, signal) {
		yield summaryRow(await diskOf(target, signal));
	},
};

export function summaryRow(disk: MemberDisk): Row {
	if (disk.sqlite) {
		return { ...sqliteRow(disk.sqlite), problems: disk.damages.count };
	}
	return {
		...(disk.database && databaseRow(disk.database)),
		...indexRow(disk),
		walFiles: disk.walFiles,
		snapFiles: disk.snapFiles,
		leftovers: disk.leftovers,
		problems: disk.damages.count,
	};
}

function sqliteRow(sqlite: NonNullable<MemberDisk['sqlite']>): Row {
	const { path, sizeBytes, freeBytes = 0, walBytes, revision, compactRevision, keySpace } = sqlite;
	const sizeInUseBytes = Math.max(0, sizeBytes - freeBytes);
	return {
		database: path,
		datastore: 'SQLite',
		sizeBytes,
		size: formatBytes(sizeBytes),
		sizeInUseBytes,
		sizeInUse: formatBytes(sizeInUseBytes),
		walBytes,
		walSize: walBytes === undefined ? undefined : formatBytes(walBytes),
		revision,
		compactRevision,
		entries: keySpace.revisions,
		keys: keySpace.keys,
		...(sqlite.tokenHashes && { tokenHashes: sqlite.tokenHashes }),
	};
}

function databaseRow(database: StoredDatabase): Row {
	const { path, sizeBytes, inUseBytes, auth, members, alarms, downgradeTarget, ...rest } = database;
	const { pageSize, txid, revision, compactRevision, entries, clusterVersion, trailer, leases } = rest;
	return {
		...{
			database: path,
			trailer,
			pageSize,
			txid,
			sizeBytes,
			revision,
			compactRevision,
			entries,
			clusterVersion,
			leases,
		},
		size: formatBytes(sizeBytes),
		sizeInUseBytes: inUseBytes,
		sizeInUse: formatBytes(inUseBytes),
		downgradeTo: downgradeTarget,
		members: members.map(({ id, name, peerUrls, isLearner }) =>
			[id, name, peerUrls.join(','), ...(isLearner ? [t('learner')] : [])].join(' '),
		),
		removedMembers: rest.removedMembers,
		alarms: alarms.map(({ memberId, alarm }) => `${alarm} ${memberId}`),
		authentication: auth.enabled ? t('on, {0} {0|user|users}, {1} {1|role|roles}', auth.users, auth.roles) : t('off'),
		authRevision: auth.revision,
		...(rest.tokenHashes && { tokenHashes: rest.tokenHashes }),
	};
}

function indexRow({ memberId, clusterId, database, log, snap }: MemberDisk): Row {
	const commits = [log?.commitIndex, database?.consistentIndex].filter(index => index !== undefined);
	const voting = database?.confState ?? log?.confState ?? snap?.confState;
	return {
		memberId,
		clusterId,
		consistentIndex: database?.consistentIndex,
		commitIndex: commits.length > 0 ? Math.max(...commits) : undefined,
		firstIndex: log?.firstIndex,
		lastIndex: log?.lastIndex,
		uncommitted: log && commits.length > 0 ? log.uncommitted.count : undefined,
		term: log?.term ?? database?.term,
		lastTerm: log?.lastTerm,
		vote: log?.vote,
		snapshotIndex: log?.snapshotIndex,
		snapFileIndex: snap?.index,
		voters: voting?.voters,
		learners: voting?.learners,
		storageVersion: database?.storageVersion,
	};
}
