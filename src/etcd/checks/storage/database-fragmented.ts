import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { formatBytes, GiB, MiB } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation } from '../../../procedures/remedy.ts';
import { defragmentInSet } from '../../../procedures/member-remedies.ts';

/** etcd uses the free pages for new data. Only defragmentation makes the file, and so the size that counts for the quota, smaller. */
export default check({
	id: 'etcd/database-fragmented',
	title: 'Database is mostly free space',
	remedy: byInstallation({
		usual:
			'Run `quorum defrag`. It defragments one member at a time, the leader last, and only while all voters are healthy. Each member blocks requests meanwhile.',
		statefulSet: defragmentInSet,
	}),
	severity: 'warning',
	isHygiene: true,
	needs: ['statuses'],
	params: {
		freePercent: {
			default: 50,
			unit: 'percent',
			description: 'Free space as a share of the database file',
			source: 'etcd mixin alert etcdDatabaseHighFragmentationRatio',
		},
		minInUseBytes: {
			default: 100 * MiB,
			unit: 'bytes',
			description: 'Database size in use that causes a warning',
			source: 'etcd mixin alert etcdDatabaseHighFragmentationRatio',
		},
		minSizeBytes: {
			default: 100 * MiB,
			unit: 'bytes',
			description: 'Minimum size of the database file',
			source: 'The OpenShift etcd operator defragments databases from 100 MB',
		},
		minFreeBytes: {
			default: GiB,
			unit: 'bytes',
			description: 'Free space that causes a warning, regardless of the size in use',
			source: 'etcd-diagnosis: more free space than space in use, and more than 1 GB',
		},
	},
	*run({ statuses }, { freePercent, minInUseBytes, minSizeBytes, minFreeBytes }) {
		for (const reply of yield* answered(ofCluster(statuses, statuses), 'statuses')) {
			const { dbSizeBytes, dbSizeInUseBytes } = reply.answer;
			if (dbSizeInUseBytes === 0) {
				yield { unknown: t('{0} does not report the database size in use.', labelOf(reply)), missing: ['statuses'] };
				continue;
			}
			const freeBytes = dbSizeBytes - dbSizeInUseBytes;
			const percent = (freeBytes / Math.max(1, dbSizeBytes)) * 100;
			if (percent > freePercent && dbSizeBytes >= minSizeBytes) {
				yield {
					message: t(
						'{0}: {1} % of the database file is free space ({2} of {3}).',
						labelOf(reply),
						Math.floor(percent),
						formatBytes(freeBytes),
						formatBytes(dbSizeBytes),
					),
					severity: dbSizeInUseBytes > minInUseBytes || freeBytes > minFreeBytes ? 'warning' : 'info',
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['auto-compaction-retention', 'auto-compaction-mode'], reply),
				};
			}
		}
	},
});
