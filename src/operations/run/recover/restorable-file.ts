import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { RestorableFile } from '../../recovery/restore-plan.ts';
import { streamFile } from '../../../base/node/read-file.ts';
import { isSameCluster, type ClusterIdentity } from '../../../storage/analysis/cluster-identity.ts';
import { authOf, membersOf } from '../../../storage/format/cluster-buckets.ts';
import { finish } from '../../../base/node/yielding.ts';
import type { Database } from '../../../storage/format/database.ts';
import { mapKeyOf } from '../../../storage/format/live-keys.ts';
import { changesOf } from '../../../storage/format/stored-keys.ts';
import { readWhole } from '../snapshots/verify.ts';
import { trailerOf } from '../../../storage/inspect/hash.ts';
import { Target } from '../../../storage/inspect/target.ts';
import { storedPathOf } from '../../../base/node/archive/unpacked-files.ts';
import { openEtcdPath, type EtcdPath } from '../../../storage/node/open-packed.ts';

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
		const trailer = await trailerOf(target, signal);
		const { entries, ...found } = await readWhole(target, signal);
		const file = resolve(target.databasePath);
		const unpack = opened.unpackCommandOf(target.databasePath);
		return {
			path: file,
			...(unpack !== undefined && { unpack }),
			bytes: target.file(target.databasePath).size,
			sha256: await sumOf(storedPathOf(file), signal),
			revision: found.revision,
			keys: entries,
			hasTrailer: trailer === 'right',
			isKubernetes: await target.readDatabase(database => finish(hasKubernetesKeys(database), signal)),
			members: await target.readDatabase(async database => [...membersOf(database)]),
			hasAuthentication: await target.readDatabase(async database => authOf(database).enabled),
			// A database does not contain its cluster ID.
			isForeign: cluster !== undefined && !isSameCluster({ ...found, clusterId: cluster.clusterId }, cluster),
		};
	} finally {
		target.close();
	}
}

function* hasKubernetesKeys(database: Database): Generator<undefined, boolean> {
	for (const { key } of changesOf(database)) {
		if (mapKeyOf(key).startsWith('/registry/namespaces/')) {
			return true;
		}
		yield;
	}
	return false;
}

async function sumOf(path: string, signal: AbortSignal): Promise<string> {
	const sum = createHash('sha256');
	await pipeline(streamFile(path, signal), sum, { signal });
	return sum.digest('hex');
}
