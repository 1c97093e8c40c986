import * as v from 'valibot';
import { moment, number, objectOf, text, texts } from '../../base/schema.ts';
import type { StoredFormat } from '../../base/stored-format.ts';
import type { SnapshotOrigin, SnapshotRecord } from './snapshot-record.ts';

const origin = {
	cluster: text,
	clusterId: text,
	member: text,
	memberId: text,
	etcdVersion: text,
	takenAt: moment,
	atLeastRevision: number,
	endpoints: v.exactOptional(texts),
};

export const snapshotOriginShape = objectOf<SnapshotOrigin>()(origin);

/** One file of the snapshot catalog. */
export const snapshotFormat: StoredFormat<SnapshotRecord> = {
	version: 1,
	schema: objectOf<SnapshotRecord>()({
		...origin,
		path: text,
		sizeBytes: number,
		revision: number,
		entries: number,
		sha256: text,
		verifiedAt: moment,
		memberIds: v.exactOptional(texts),
		removedIds: v.exactOptional(texts),
		createdAt: v.exactOptional(text),
		rehearsed: v.exactOptional(v.object({ at: moment, etcdVersion: text })),
	}),
};
