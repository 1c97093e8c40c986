import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, etcdDisksOf } from '../analysis/disks.ts';
import { damageProblems } from '../analysis/disk-damages.ts';
import { t } from '../../base/localize.ts';
import { composed } from '../../procedures/remedy.ts';
import { replaceOrRecover } from '../../procedures/member-remedies.ts';

/** etcd panics when it accesses a damaged page, which can be days later. */
export default check({
	id: 'disk/database-damaged',
	title: 'Database file is corrupt',
	remedy: composed('Do not start a cluster from it.', replaceOrRecover),
	severity: 'error',
	guards: 'data',
	needs: ['disks'],
	*run({ disks }) {
		if (!disks.some(disk => disk.database || disk.unread.some(({ part }) => part === 'database'))) {
			yield { notApplicable: t('No database found.') };
		}
		for (const disk of etcdDisksOf(disks)) {
			for (const { reason } of disk.unread.filter(({ part }) => part === 'database')) {
				yield { message: t('{0}: {1}', diskLabel(disk), reason), subject: diskSubject(disk) };
			}
			if (disk.isMixed) {
				yield {
					unknown: t(
						'{0}: etcd wrote to the database while it was read. Stop etcd, or inspect a snapshot.',
						diskLabel(disk),
					),
					missing: ['disks'],
				};
			} else {
				// The hash at the end of a snapshot has its own check.
				yield* damageProblems(disk, ({ part, offset }) => part === 'database' && !isTrailer(disk, offset));
			}
		}
	},
});

function isTrailer(
	{ database }: { readonly database?: { readonly trailer: string; readonly sizeBytes: number } },
	offset: number,
): boolean {
	return database?.trailer === 'wrong' && offset >= database.sizeBytes;
}
