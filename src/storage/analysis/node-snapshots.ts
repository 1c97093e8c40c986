import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { NodeSnapshot } from '../../model/shapes/node-snapshots.ts';

/** `owner` names the host or the member. */
export function nodeSnapshotsInWords(owner: string, snapshots: readonly NodeSnapshot[]): string {
	const total = snapshots.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
	const files = snapshots.map(({ path, sizeBytes }) => `${path} (${formatBytes(sizeBytes)})`);
	return t('{0} has {1} of snapshots in the etcd data directory: {2}.', owner, formatBytes(total), files.join(', '));
}
