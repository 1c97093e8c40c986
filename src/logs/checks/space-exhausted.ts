import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { logCheck } from '../log-check.ts';

/** With less free space, the database soon exceeds its quota again after a defragmentation. */
const minFreeShare = 0.1;

/** All members reject writes while the alarm is active. */
export default logCheck({
	id: 'log/space-exhausted',
	title: 'Space quota was exceeded',
	remedy:
		'Run `quorum alarm resolve`. It saves a snapshot, compacts if necessary, defragments and disarms the alarm. Compaction permanently deletes older values of keys. If all data is needed, add `--quota SIZE`.',
	severity: 'error',
	remedyFor: ({ defragmented }: LogDigest) =>
		defragmented && defragmented.sizeBytes - defragmented.inUseBytes < defragmented.sizeBytes * minFreeShare
			? t(
					'Defragmentation does not help: {0} of {1} are in use. Delete keys that are not needed, or raise the quota: `quorum alarm resolve --quota SIZE`. Its plan also compacts. Compaction permanently deletes older values of keys.',
					formatBytes(defragmented.inUseBytes),
					formatBytes(defragmented.sizeBytes),
				)
			: undefined,
});
