import { check } from '../../engine/check.ts';
import { compareContent, isOutvoted } from '../analysis/copy-conflicts.ts';
import { diskLabel, diskSubject, severalOf } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** Members of one cluster have the same data at the same revision. If they differ, at least one is corrupt. */
export default check({
	id: 'disk/data-differs',
	title: 'Members have different data at the same revision',
	remedy:
		'Run `quorum inspect PATH diff OTHER` to see which keys differ, and recover from the side with the right data. The majority may be the side that lost data, so keep all copies.',
	severity: 'error',
	guards: 'data',
	needs: ['disks'],
	*run({ disks }) {
		const several = yield* severalOf(disks);
		const copies = several.filter(({ database }) => database !== undefined);
		const pairs = copies.flatMap((first, index) =>
			copies.slice(index + 1).map(second => ({ first, second, verdict: compareContent(first, second) })),
		);
		if (several.length > 0 && pairs.every(({ verdict }) => !verdict)) {
			yield { unknown: t('No two databases have a common revision to compare.'), missing: ['disks'] };
		} else if (pairs.some(({ verdict }) => !verdict || verdict.isPartial)) {
			yield {
				unknown: t('Some databases are damaged or have no revision in common, so not all keys were compared.'),
				missing: ['disks'],
			};
		}
		for (const { first, second, verdict } of pairs) {
			if (verdict?.isSame === false) {
				yield {
					message: t(
						'The data of {0} and {1} differs at revision {2}.',
						...[diskLabel(first), diskLabel(second), verdict.revision],
					),
					subject: diskSubject(isOutvoted(first, copies) ? first : second),
				};
			}
		}
	},
});
