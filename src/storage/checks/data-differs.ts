import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, severalOf } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** Members of one cluster have the same data at the same revision. If they differ, at least one is corrupt. */
export default check({
	id: 'disk/data-differs',
	title: 'Members have different data at the same revision',
	remedy:
		'Run `quorum inspect PATH diff OTHER` to see which keys differ, and recover from the side with the right data. The majority may be the side that lost data, so keep all copies.',
	severity: 'error',
	needs: ['disks'],
	*run({ disks }) {
		const several = yield* severalOf(disks);
		const hashed = several.flatMap(disk => (disk.database?.hash ? [{ disk, ...disk.database.hash }] : []));
		if (several.length > 0 && hashed.length < 2) {
			yield { unknown: t('No two databases have a common revision to compare.'), missing: ['disks'] };
		}
		const byCompaction = [...Map.groupBy(hashed, each => each.compactRevision).values()];
		// The hash depends on the compaction revision.
		if (byCompaction.length > 1) {
			yield {
				unknown: t('Some databases were compacted at different revisions and cannot be compared.'),
				missing: ['disks'],
			};
		}
		for (const group of byCompaction) {
			const [first, ...others] = group;
			for (const other of first ? others.filter(({ hash }) => hash !== first.hash) : []) {
				yield {
					message: t(
						'The data of {0} and {1} differs at revision {2}.',
						...[diskLabel(first?.disk ?? other.disk), diskLabel(other.disk), other.revision],
					),
					subject: diskSubject(other.disk),
				};
			}
		}
	},
});
