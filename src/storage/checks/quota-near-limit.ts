import { formatBytes, GiB } from '../../base/bytes.ts';
import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** A server with a quota below the database size rejects every write. The quota is not stored in the files. */
export default check({
	id: 'disk/quota-near-limit',
	title: 'Database size is close to the space quota',
	remedy:
		'Start etcd with a larger --quota-backend-bytes, or run `quorum compact` and `quorum defrag`. Compaction permanently deletes older values of keys. If you do not use the default quota, set the parameter quotaBytes of this check.',
	severity: 'warning',
	needs: ['disks'],
	params: {
		quotaBytes: {
			default: 2 * GiB,
			unit: 'bytes',
			description: 'Space quota that etcd is started with',
			source: 'etcd default of --quota-backend-bytes',
		},
		warnPercent: {
			default: 80,
			unit: 'percent',
			description: 'Share of the quota that causes a warning',
			source: 'etcd-diagnosis: 80 % of the quota',
		},
	},
	*run({ disks }, { quotaBytes, warnPercent }) {
		for (const disk of yield* withDatabase(disks)) {
			const { sizeBytes } = disk.database;
			if (sizeBytes * 100 >= quotaBytes * warnPercent) {
				yield {
					message: t(
						'{0}: the database size is {1}, which leaves too little space in an assumed quota of {2}.',
						...[diskLabel(disk), formatBytes(sizeBytes), formatBytes(quotaBytes)],
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
