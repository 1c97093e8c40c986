import { check } from '../../engine/check.ts';
import { haveTwoHistories } from '../analysis/copy-conflicts.ts';
import { compareDisks } from '../analysis/disk-comparison.ts';
import { diskLabel, diskSubject, severalOf } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** Data of different clusters cannot be compared. */
export default check({
	id: 'disk/clusters-differ',
	title: 'Files belong to different clusters',
	remedy:
		'Recover only from files of one cluster. Files with another cluster ID come from a cluster that was restored or bootstrapped with another token.',
	severity: 'error',
	guards: 'identity',
	needs: ['disks'],
	*run({ disks }) {
		const several = yield* severalOf(disks);
		const { clusterId } = compareDisks(several);
		for (const disk of several) {
			if (disk.clusterId === undefined) {
				yield { unknown: t('{0}: cluster ID not found.', diskLabel(disk)), missing: ['disks'] };
			} else if (disk.clusterId !== clusterId) {
				yield {
					message: t(
						'{0} belongs to cluster {1}, the others to cluster {2}.',
						diskLabel(disk),
						disk.clusterId,
						clusterId ?? '',
					),
					subject: diskSubject(disk),
				};
			}
		}
		const own = several.filter(disk => disk.clusterId === clusterId);
		for (const [index, disk] of own.entries()) {
			const other = own.slice(0, index).find(each => haveTwoHistories(each, disk, own));
			if (other) {
				yield {
					message: t(
						'{0} and {1} have two histories: one has removed the other, which may have gone on without it.',
						diskLabel(other),
						diskLabel(disk),
					),
					subject: diskSubject(disk),
					remedy: t(
						'Keep both, and do not start them together. `quorum inspect PATH keys` lists the keys of each side.',
					),
				};
			}
		}
	},
});
