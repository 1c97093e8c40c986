import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withBoth } from '../analysis/disks.ts';
import { findLogMismatch } from '../analysis/start-obstacles.ts';
import { t } from '../../base/localize.ts';
import { composed } from '../../procedures/remedy.ts';
import { howToReplace } from '../../procedures/member-remedies.ts';

/** At startup, etcd replays the WAL into the database. If entries between them are missing, it panics. */
export default check({
	id: 'disk/database-behind-wal',
	title: 'Database is too old for its WAL',
	remedy: composed('A manually restored database does not match this WAL.', howToReplace),
	severity: 'error',
	guards: 'data',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withBoth(disks)) {
			const mismatch = findLogMismatch(disk);
			if (disk.database.consistentIndex === undefined) {
				yield { unknown: t('{0}: the database has no consistent index.', diskLabel(disk)), missing: ['disks'] };
			} else if (mismatch?.kind === 'before-first-entry') {
				yield {
					message: t(
						'{0}: the database has entries up to index {1}, but the WAL starts at index {2}.',
						...[diskLabel(disk), mismatch.applied, mismatch.index],
					),
					subject: diskSubject(disk),
				};
			} else if (mismatch?.kind === 'before-snapshot') {
				yield {
					message: t(
						'{0}: the database has entries up to index {1}, but the WAL refers to a snapshot at index {2}.',
						...[diskLabel(disk), mismatch.applied, mismatch.index],
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
