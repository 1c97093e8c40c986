import { check } from '../../engine/check.ts';
import { membershipOf } from '../analysis/disk-comparison.ts';
import { diskLabel, diskSubject, withBoth } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';
import { composed } from '../../procedures/remedy.ts';
import { howToRejoin } from '../../procedures/member-remedies.ts';

/** The other members reject it permanently, and --force-new-cluster fails because it has no voter. */
export default check({
	id: 'disk/member-removed',
	title: 'Member is not in its own member list',
	remedy: composed('Do not recover from these files.', howToRejoin),
	// Source: etcd issue 13848, "removed all voters"
	severity: 'error',
	guards: 'identity',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withBoth(disks)) {
			const membership = membershipOf(disk);
			if (membership === 'unknown') {
				yield { unknown: t('{0}: {1}', diskLabel(disk), t('The member list could not be read.')), missing: ['disks'] };
			} else if (membership !== 'listed') {
				yield {
					message:
						membership === 'removed'
							? t('{0}: member {1} was removed from the cluster.', diskLabel(disk), disk.memberId ?? '')
							: t('{0}: member {1} is not in the member list of its database.', diskLabel(disk), disk.memberId ?? ''),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
