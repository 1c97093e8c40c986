import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withBoth } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';
import { composed } from '../../procedures/remedy.ts';
import { howToReplace } from '../../procedures/member-remedies.ts';

/** At startup, etcd replays the WAL into the database. If entries between them are missing, it panics. */
export default check({
	id: 'disk/database-behind-wal',
	title: 'Database is too old for its WAL',
	remedy: composed('A manually restored database does not match this WAL.', howToReplace),
	severity: 'error',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withBoth(disks)) {
			const { consistentIndex } = disk.database;
			const { firstIndex, snapshotIndex = 0 } = disk.log;
			if (consistentIndex === undefined) {
				yield { unknown: t('{0}: the database has no consistent index.', diskLabel(disk)), missing: ['disks'] };
			} else if (firstIndex !== undefined && consistentIndex < firstIndex - 1) {
				yield {
					message: t(
						'{0}: the database has entries up to index {1}, but the WAL starts at index {2}.',
						...[diskLabel(disk), consistentIndex, firstIndex],
					),
					subject: diskSubject(disk),
				};
			} else if (consistentIndex < snapshotIndex && !isReceived(disk, snapshotIndex)) {
				yield {
					message: t(
						'{0}: the database has entries up to index {1}, but the WAL refers to a snapshot at index {2}.',
						...[diskLabel(disk), consistentIndex, snapshotIndex],
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});

/** etcd stores a received snapshot as `*.snap.db` and uses it at the next start. */
function isReceived({ leftovers }: { readonly leftovers: readonly string[] }, index: number): boolean {
	const name = `${index.toString(16).padStart(16, '0')}.snap.db`;
	return leftovers.some(path => path.endsWith(name));
}
