import { t } from '../../base/localize.ts';
import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject } from '../analysis/disks.ts';
import { nodeSnapshotsInWords } from '../analysis/node-snapshots.ts';

/** A plan that runs in an etcd pod can save a snapshot only in the data directory. There it takes space from etcd, and is lost with the data. */
export default check({
	id: 'disk/snapshot-in-data-directory',
	title: 'Snapshot is still in the etcd data directory',
	remedy:
		'Move each file to another machine, and verify it there with `quorum inspect FILE check`. Until then it is not a backup. It contains all secrets. A file that ends in .part is incomplete.',
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		if (disks.every(({ walFiles, nodeSnapshots }) => walFiles === 0 && !nodeSnapshots)) {
			yield { notApplicable: t('No WAL found.') };
		}
		for (const disk of disks) {
			if (disk.nodeSnapshots) {
				yield { message: nodeSnapshotsInWords(diskLabel(disk), disk.nodeSnapshots), subject: diskSubject(disk) };
			}
		}
	},
});
