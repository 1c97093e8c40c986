import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { logCheck } from '../log-check.ts';

/** With less free space, the database soon exceeds its quota again after a defragmentation. */
const leastFreeShare = 0.1;

/** All members reject writes while the alarm is active. */
export default logCheck({
	id: 'log/space-exhausted',
	title: 'Space quota was exceeded',
	remedy:
		'Compact the history, defragment one member at a time, and check that the database is below the quota. Then disarm the alarm. Raise the quota if all data is needed.',
	severity: 'error',
	remedyFor: ({ defragmented }: LogDigest) =>
		defragmented && defragmented.sizeBytes - defragmented.inUseBytes < defragmented.sizeBytes * leastFreeShare
			? t(
					'Defragmentation does not help: {0} of {1} are in use. Raise --quota-backend-bytes on every member or delete data that is not needed. Then disarm the alarm.',
					formatBytes(defragmented.inUseBytes),
					formatBytes(defragmented.sizeBytes),
				)
			: undefined,
});
