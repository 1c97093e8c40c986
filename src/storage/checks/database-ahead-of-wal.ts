import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withBoth } from '../analysis/disks.ts';
import { findLogMismatch } from '../analysis/start-obstacles.ts';
import { t } from '../../base/localize.ts';
import { replaceOrRecover } from '../../procedures/member-remedies.ts';

/**
 * etcd writes an entry to the WAL before it applies it to the database. If the database is ahead, it belongs to another
 * WAL, or the end of the WAL is missing. The member panics, or votes without knowing its committed entries.
 */
export default check({
	id: 'disk/database-ahead-of-wal',
	title: 'Database is ahead of the WAL',
	remedy: replaceOrRecover,
	severity: 'error',
	guards: 'data',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withBoth(disks)) {
			const mismatch = findLogMismatch(disk);
			if (mismatch?.kind === 'after-last-entry') {
				yield {
					message: t(
						'{0}: the database has entries up to index {1}, but the WAL ends at index {2}.',
						diskLabel(disk),
						mismatch.applied,
						mismatch.index,
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
