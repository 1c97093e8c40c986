import * as v from 'valibot';
import { number, text, type Infer } from '../../base/schema.ts';

/** A snapshot that a plan has saved in the data directory of a member. */
export type NodeSnapshot = Infer<typeof nodeSnapshotShape>;
export const nodeSnapshotShape = v.object({ path: text, sizeBytes: number });

export function nodeSnapshotName(takenAt: number): string {
	return `quorum-snapshot-${new Date(takenAt).toISOString().replace(/[-:.]/g, '')}.db`;
}

/** etcdctl adds `.part` until the file is complete. */
export function isNodeSnapshotName(name: string): boolean {
	return /^quorum-snapshot-\d{8}T\d{9}Z\.db(?:\.part)?$/.test(name);
}
