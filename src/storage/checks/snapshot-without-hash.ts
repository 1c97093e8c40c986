import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/**
 * `etcdctl snapshot save` appends the SHA-256 of the database. A file without it is truncated, or was copied from a
 * data directory, possibly while etcd wrote to it. A restore rejects it without `--skip-hash-check`.
 */
export default check({
	id: 'disk/snapshot-without-hash',
	title: 'Snapshot has no checksum',
	remedy:
		'Take the backup with `quorum snapshot save`, which also verifies the file. Keep a copied database together with its WAL.',
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		const alone = (yield* withDatabase(disks)).filter(({ database }) => database.isAlone);
		if (alone.length === 0) {
			yield { notApplicable: t('No snapshot file was provided.') };
		}
		for (const disk of alone.filter(({ database }) => database.trailer === 'none')) {
			yield {
				message: t(
					'{0} does not end with a SHA-256 checksum, so it is not known whether the file is complete.',
					diskLabel(disk),
				),
				subject: diskSubject(disk),
			};
		}
	},
});
