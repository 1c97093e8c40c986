import { formatBytes, MiB } from '../../base/bytes.ts';
import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** Free pages count toward the quota, and are included in backups and in snapshots sent to new members. */
export default check({
	id: 'disk/database-fragmented',
	title: 'Database is mostly free space',
	remedy:
		'Run `quorum defrag`. It defragments one member at a time, the leader last, and only while all voters are healthy. If etcd is stopped, run `etcdutl defrag --data-dir COPY` on a copy of the data directory.',
	severity: 'info',
	needs: ['disks'],
	params: {
		freePercent: {
			default: 50,
			unit: 'percent',
			description: 'Free space as a share of the database file',
			source: 'etcd mixin alert etcdDatabaseHighFragmentationRatio',
		},
		minSizeBytes: {
			default: 100 * MiB,
			unit: 'bytes',
			description: 'Minimum size of the database file',
			source: 'The OpenShift etcd operator defragments databases from 100 MB',
		},
	},
	*run({ disks }, { freePercent, minSizeBytes }) {
		for (const disk of yield* withDatabase(disks)) {
			const { sizeBytes, inUseBytes } = disk.database;
			const percent = ((sizeBytes - inUseBytes) / Math.max(1, sizeBytes)) * 100;
			if (percent > freePercent && sizeBytes >= minSizeBytes) {
				yield {
					message: t(
						'{0}: {1} % of the database file is free space ({2} of {3}).',
						...[diskLabel(disk), Math.floor(percent), formatBytes(sizeBytes - inUseBytes), formatBytes(sizeBytes)],
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
