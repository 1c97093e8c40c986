import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withLog } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';
import { composed } from '../../procedures/remedy.ts';
import { howToReplace } from '../../procedures/member-remedies.ts';

/** etcd cannot replay a WAL with missing entries and panics. */
export default check({
	id: 'disk/wal-gap',
	title: 'WAL entries are missing',
	remedy: composed('If this is the last member, look for the missing WAL file first.', howToReplace),
	severity: 'error',
	guards: 'data',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withLog(disks)) {
			const { gapAfter } = disk.log;
			if (gapAfter !== undefined) {
				yield {
					message: t('{0}: the entry after index {1} is missing in the WAL.', diskLabel(disk), gapAfter),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
