import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** A learner has no vote, and `--force-new-cluster` does not work with its files. */
export default check({
	id: 'disk/learner-left',
	title: 'Member is still a learner',
	remedy: 'Promote it when the cluster is running, if it is still wanted. Recover from the files of a voter.',
	severity: 'info',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withDatabase(disks)) {
			for (const { id, name } of disk.database.members.filter(({ isLearner }) => isLearner)) {
				const isOwn = id === disk.memberId;
				yield {
					message: isOwn
						? t('{0} belongs to learner {1}.', diskLabel(disk), id)
						: t('{0}: {1} is a learner.', diskLabel(disk), name === '' ? id : `${name} (${id})`),
					subject: diskSubject(disk),
					...(isOwn && { severity: 'warning' }),
				};
			}
		}
	},
});
