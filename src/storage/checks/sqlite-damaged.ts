import { t } from '../../base/localize.ts';
import { check } from '../../engine/check.ts';
import { damageProblems } from '../analysis/disk-damages.ts';
import { withSqlite } from '../analysis/sqlite.ts';
import { composed, onlyIf, overwriting } from '../../procedures/remedy.ts';

/** K3s fails with "database disk image is malformed" when it reads a damaged page. It ignores a damaged WAL, and loses its changes. */
export default check({
	id: 'disk/sqlite-damaged',
	title: 'SQLite database is corrupt',
	remedy: composed(
		'If it was copied while K3s ran, copy it again while K3s is stopped. `quorum serve PATH` shows the objects that are still readable.',
		onlyIf(
			'Read your latest backup with `quorum inspect`. Continue only if it has no damage.',
			overwriting(
				'Stop the service of K3s, move server/db aside, and put the backup of that folder in its place. It needs the same server/token.',
			),
		),
	),
	severity: 'error',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withSqlite(disks)) {
			yield* damageProblems(disk, () => true);
			if (disk.sqlite.isMixed) {
				const unknown = t('{0} changed while it was read. Inspect a copy.', disk.sqlite.path);
				yield { unknown, missing: ['disks'] };
			}
		}
	},
});
