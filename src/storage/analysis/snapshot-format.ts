import * as v from 'valibot';
import { moment, number, text, texts, type Infer } from '../../base/schema.ts';
import type { StoredFormat } from '../../base/stored-format.ts';

/** Origin of a snapshot, which its file does not contain. */
export type SnapshotOrigin = Infer<typeof snapshotOriginShape>;
export const snapshotOriginShape = v.object({
	cluster: text,
	clusterId: text,
	member: text,
	memberId: text,
	etcdVersion: text,
	/** Milliseconds since 1970. */
	takenAt: moment,
	/** Revision of the member when the snapshot was requested; a snapshot with a lower one is outdated. */
	atLeastRevision: number,
	/** Where members responded, which tells apart clusters from one template; undefined in records of earlier versions. */
	endpoints: v.exactOptional(texts),
	/** Why the data can be wrong or outdated, although the file is complete. */
	doubt: v.exactOptional(text),
});

/** Catalog entry of a valid snapshot, written only after the whole file was verified. */
export type SnapshotRecord = Infer<typeof snapshotRecord>;
const snapshotRecord = v.object({
	...snapshotOriginShape.entries,
	path: text,
	sizeBytes: number,
	revision: number,
	/** Number of keys in all buckets. */
	entries: number,
	/** Hexadecimal hash of the database, which etcd appended to the file. */
	sha256: text,
	verifiedAt: moment,
	/** Member IDs in its database; undefined in records of earlier versions of Quorum. */
	memberIds: v.exactOptional(texts),
	removedIds: v.exactOptional(texts),
	createdAt: v.exactOptional(text),
	/** The last successful restore to a temporary etcd. */
	rehearsed: v.exactOptional(v.object({ at: moment, etcdVersion: text })),
});

/** One file of the snapshot catalog. */
export const snapshotFormat: StoredFormat<SnapshotRecord> = { version: 1, schema: snapshotRecord };
