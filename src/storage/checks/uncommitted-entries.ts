import { check } from '../../engine/check.ts';
import type { StoredLog } from '../../model/disk-facts.ts';
import { diskLabel, diskSubject, withLog } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

const maxNamed = 10;

/**
 * A follower learns that an entry is committed later than the leader, so entries after its commit index may have been
 * acknowledged to clients. `--force-new-cluster` discards them; a majority that restarts keeps them.
 */
export default check({
	id: 'disk/uncommitted-entries',
	title: 'WAL has entries after its commit index',
	remedy:
		'Restore a majority of the members if you can. If you must force a new cluster, save these keys and write them again. `quorum inspect PATH wal --from INDEX` lists them.',
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withLog(disks)) {
			const { count } = disk.log.uncommitted;
			if (count > 0) {
				yield {
					message: t(
						'{0}: {1} {1|entry|entries} after the commit index may have been acknowledged. A forced new cluster discards {1|it|them}. {2}',
						...[diskLabel(disk), count, contentsOf(disk.log)],
					),
					subject: diskSubject(disk),
					...(changesNothing(disk.log) && { severity: 'info' }),
				};
			}
		}
	},
});

function contentsOf({ uncommitted: { kept } }: StoredLog): string {
	const keys = [...new Set(kept.flatMap(entry => entry.keys))];
	const named = keys.slice(0, maxNamed).join(', ');
	if (keys.length === 0) {
		return t('No key is affected.');
	}
	return keys.length > maxNamed
		? t('This affects {0} and {1} more {1|key|keys}.', named, keys.length - maxNamed)
		: t('This affects {0}.', named);
}

/** A new leader starts its term with an empty entry. */
function changesNothing({ uncommitted: { count, kept } }: StoredLog): boolean {
	return kept.length === count && kept.every(({ request }) => request === 'empty');
}
