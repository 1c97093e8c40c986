import { check } from '../../engine/check.ts';
import { damageProblems } from '../analysis/disk-damages.ts';
import { diskLabel, diskSubject } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/**
 * etcd does not start from a WAL with a checksum mismatch or a missing file. A partially written last record is normal
 * after a power failure; etcd truncates it.
 */
export default check({
	id: 'disk/wal-damaged',
	title: 'WAL is corrupt',
	remedy: 'If the other members have quorum, run `quorum member replace NAME`. Never delete WAL files by hand.',
	severity: 'error',
	needs: ['disks'],
	*run({ disks }) {
		if (!disks.some(disk => disk.walFiles > 0)) {
			yield { notApplicable: t('No WAL found.') };
		}
		for (const disk of disks) {
			for (const { reason } of disk.unread.filter(({ part }) => part === 'wal')) {
				yield { message: t('{0}: {1}', diskLabel(disk), reason), subject: diskSubject(disk) };
			}
			yield* damageProblems(disk, ({ part }) => part === 'wal');
		}
	},
});
