import { check } from '../../engine/check.ts';
import { damageProblems } from '../analysis/disk-damages.ts';
import { t } from '../../base/localize.ts';
import { composed, onlyIf } from '../../procedures/remedy.ts';
import { howToReplace } from '../../procedures/member-remedies.ts';

/** etcd up to 3.6 starts from the newest valid `.snap` file. An older one needs WAL files that may have been deleted. */
export default check({
	id: 'disk/snap-damaged',
	title: 'Raft snapshot file is corrupt',
	remedy: composed(
		'etcd itself renames the corrupt file to .broken.',
		onlyIf('Continue only if the member does not start.', howToReplace),
	),
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		if (!disks.some(disk => disk.snapFiles > 0)) {
			yield { notApplicable: t('No raft snapshot files found.') };
		}
		for (const disk of disks) {
			yield* damageProblems(disk, ({ part }) => part === 'snap');
		}
	},
});
