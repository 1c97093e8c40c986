import { resolve } from 'node:path';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { checkStructure } from '../../../storage/format/bbolt/bbolt-check.ts';
import { membersOf, removedMembersOf } from '../../../storage/format/cluster-buckets.ts';
import { clusterCreatedAt } from '../../../storage/format/cluster-created.ts';
import type { Database } from '../../../storage/format/database.ts';
import { compactRevisionOf } from '../../../storage/format/hash-kv.ts';
import {
	isOfOtherOrigin,
	type SnapshotOrigin,
	type SnapshotRecord,
} from '../../../storage/analysis/snapshot-record.ts';
import { finish } from '../../../base/node/yielding.ts';
import { newestStoredRevision } from '../../../storage/format/stored-keys.ts';
import { trailerOf } from '../../../storage/inspect/hash.ts';
import { Target } from '../../../storage/inspect/target.ts';

const trailerBytes = 32;

/** Verifies the hash, every page, the members and the revision of a snapshot. Throws on any problem. */
export async function verifySnapshot(
	path: string,
	origin: SnapshotOrigin,
	signal: AbortSignal,
): Promise<SnapshotRecord> {
	const target = new Target(path);
	try {
		demandTrailer(path, await trailerOf(target, signal));
		const whole = await readWhole(target, signal);
		demandMember(path, whole.memberIds, origin);
		demandRevision(path, whole.revision, origin);
		const file = target.file(target.databasePath);
		const sum = file.read(file.size - trailerBytes, trailerBytes);
		return {
			...origin,
			path: resolve(path),
			sizeBytes: file.size,
			...whole,
			sha256: Buffer.from(sum).toString('hex'),
			verifiedAt: Date.now(),
		};
	} finally {
		target.close();
	}
}

/** Reads every page of a database. Throws if one is damaged. */
export async function readWhole(target: Target, signal: AbortSignal) {
	const { createdAt, ...whole } = await target.readDatabase(async database => ({
		entries: (await finish(checkStructure(database.pages), signal)).keys,
		revision: revisionOf(database),
		createdAt: clusterCreatedAt(database),
		memberIds: Array.from(membersOf(database), ({ id }) => id),
		removedIds: [...removedMembersOf(database)],
	}));
	demandUndamaged(target);
	return { ...whole, ...(createdAt !== undefined && { createdAt }) };
}

export function demandUndamaged(target: Target): void {
	const [damage] = target.damages;
	if (damage) {
		throw new ExpectedError(
			t('{0} is corrupt ({1} {1|problem|problems}): {2}', target.path, target.damageCount, damage.message),
		);
	}
}

/** The revision after a start from this database. Compaction can remove the newest entry; an empty cluster is at 1. */
function revisionOf(database: Database): number {
	return Math.max(1, newestStoredRevision(database), compactRevisionOf(database));
}

function demandTrailer(path: string, trailer: 'right' | 'wrong' | 'none'): void {
	if (trailer !== 'right') {
		throw new ExpectedError(
			trailer === 'none'
				? t('{0} has no SHA-256 checksum: it is truncated or not a snapshot.', path)
				: t('{0} is corrupt: its SHA-256 checksum does not match.', path),
		);
	}
}

function demandMember(path: string, memberIds: readonly string[], { memberId, clusterId }: SnapshotOrigin): void {
	if (isOfOtherOrigin({ memberId, memberIds })) {
		throw new ExpectedError(
			t(
				'{0} is not a snapshot of cluster {1}: its members are {2}, without {3}. Save a new snapshot under another name.',
				path,
				clusterId,
				memberIds.join(', '),
				memberId,
			),
		);
	}
}

/** Throws if the revision is lower, as in a file from a lagging member or another cluster. */
function demandRevision(path: string, revision: number, { atLeastRevision }: SnapshotOrigin): void {
	if (revision < atLeastRevision) {
		throw new ExpectedError(
			t('{0} ends at revision {1}, but the member had already reported revision {2}.', path, revision, atLeastRevision),
		);
	}
}
