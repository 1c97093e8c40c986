import { check } from '../../engine/check.ts';
import { damageProblems } from '../analysis/disk-damages.ts';
import { diskLabel, diskSubject } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';
import { composed } from '../../procedures/remedy.ts';
import { howToReplace } from '../../procedures/member-remedies.ts';

/**
 * etcd does not start from a WAL with a checksum mismatch or a missing file. A partially written last record is normal
 * after a power failure; etcd truncates it.
 */
export default check({
	id: 'disk/wal-damaged',
	title: 'WAL is corrupt',
	remedy: composed('Never delete WAL files by hand.', howToReplace),
	severity: 'error',
	guards: 'data',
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
