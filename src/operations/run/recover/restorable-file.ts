import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { RestorableFile } from '../../recovery/restore-plan.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { describeOpenJournal } from '../../../storage/analysis/sqlite.ts';
import { streamFile } from '../../../base/node/read-file.ts';
import { isSameCluster, type ClusterIdentity } from '../../../storage/analysis/cluster-identity.ts';
import { authOf, membersOf, storedAlarms } from '../../../storage/format/cluster-buckets.ts';
import { finish } from '../../../base/node/yielding.ts';
import { keyStatistics } from '../../../storage/format/key-statistics.ts';
import { sqliteDiskOf } from '../../../storage/inspect/sqlite-disk.ts';
import { tokenHashesOf } from '../../../storage/inspect/stored-database.ts';
import { findSqliteWal } from '../../../storage/node/sqlite-files.ts';
import { demandUndamaged, readWhole } from '../snapshots/verify.ts';
import { trailerOf } from '../../../storage/inspect/hash.ts';
import { Target } from '../../../storage/inspect/target.ts';
import { storedPathOf } from '../../../base/node/archive/unpacked-files.ts';
import { openEtcdPath, type EtcdPath } from '../../../storage/node/open-packed.ts';
import { forFrontEnd } from '../../../base/front-end.ts';

/** Verifies a snapshot or member database completely. Throws if it should not be restored. */
export async function restorableFile(
	path: string,
	cluster: ClusterIdentity | undefined,
	signal: AbortSignal,
): Promise<RestorableFile> {
	using opened = await openEtcdPath(path, signal);
	return await verifiedFile(opened, cluster, signal);
}

/** The same for a file that is open. */
export async function verifiedFile(
	opened: EtcdPath,
	cluster: ClusterIdentity | undefined,
	signal: AbortSignal,
): Promise<RestorableFile> {
	const target = new Target(opened.path);
	try {
		if (target.isSqlite) {
			return await verifiedSqlite(opened, target, signal);
		}
		const trailer = await trailerOf(target, signal);
		const { entries, ...found } = await readWhole(target, signal);
		const statistics = await target.readKeys(store => finish(keyStatistics(store), signal), signal);
		const alarms = await target.readDatabase(async database => [...storedAlarms(database)]);
		return {
			...(await sourceOf(opened, target.databasePath, signal)),
			...tokenHashesOf(statistics),
			bytes: target.file(target.databasePath).size,
			revision: found.revision,
			keys: entries,
			hasTrailer: trailer === 'right',
			isKubernetes: statistics.groups.has('/registry/namespaces'),
			members: await target.readDatabase(async database => [...membersOf(database)]),
			corruptIds: alarms.filter(({ alarm }) => alarm === 'CORRUPT').map(({ memberId }) => memberId),
			hasAuthentication: await target.readDatabase(async database => authOf(database).enabled),
			// A database does not contain its cluster ID.
			isForeign: cluster !== undefined && !isSameCluster({ ...found, clusterId: cluster.clusterId }, cluster),
		};
	} finally {
		target.close();
	}
}

async function verifiedSqlite(opened: EtcdPath, target: Target, signal: AbortSignal): Promise<RestorableFile> {
	const { sqlite } = await sqliteDiskOf(target, signal);
	if (sqlite?.hasOpenJournal) {
		const next = forFrontEnd({
			commandLine: t('Run `quorum inspect FILE` on it for the steps.'),
			editor: t('Open the file for the steps.'),
		});
		throw new ExpectedError(`${describeOpenJournal(target.databasePath)} ${next}`, { next: 'open-database' });
	}
	demandUndamaged(target);
	const { sizeBytes = 0, revision = 0, keySpace, tokenHashes, lacksWal = false } = sqlite ?? {};
	const wal = findSqliteWal(target.databasePath);
	return {
		...(await sourceOf(opened, target.databasePath, signal)),
		...(tokenHashes && { tokenHashes }),
		bytes: sizeBytes,
		revision,
		keys: keySpace?.revisions ?? 0,
		hasTrailer: false,
		sqlite: { lacksWal, ...(wal !== undefined && { wal: await sourceOf(opened, wal, signal) }) },
	};
}

async function sourceOf(
	opened: EtcdPath,
	file: string,
	signal: AbortSignal,
): Promise<Pick<RestorableFile, 'path' | 'sha256' | 'unpack'>> {
	const path = resolve(file);
	const unpack = opened.unpackCommandOf(file);
	return { path, ...(unpack !== undefined && { unpack }), sha256: await sumOf(storedPathOf(path), signal) };
}

async function sumOf(path: string, signal: AbortSignal): Promise<string> {
	const sum = createHash('sha256');
	await pipeline(streamFile(path, signal), sum, { signal });
	return sum.digest('hex');
}
