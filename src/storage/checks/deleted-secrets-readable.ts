import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/**
 * A snapshot contains free pages with old values. Who can read the file can read Secrets that were deleted or rotated long
 * ago, until a defragmentation rewrites the database.
 */
export default check({
	id: 'disk/deleted-secrets-readable',
	title: 'Deleted Secrets are readable in the snapshot',
	remedy: 'Run `quorum defrag` before you save a snapshot, and encrypt Secrets at rest.',
	severity: 'info',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withDatabase(disks)) {
			const { isAlone, freedSecrets = [] } = disk.database;
			if (isAlone && freedSecrets.length > 0) {
				yield {
					message: t(
						'{0}: free pages contain deleted or replaced Secrets, such as {1} (in total: {2}).',
						...[diskLabel(disk), freedSecrets[0] ?? '', freedSecrets.length],
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
