import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject, withDatabase } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** Alarms are stored in the database: a cluster restored from it rejects writes from the start. */
export default check({
	id: 'disk/alarm-stored',
	title: 'Alarm is stored in the database',
	remedy:
		'Start etcd, then run `quorum alarm resolve`. It compacts if necessary. Compaction permanently deletes older values of keys.',
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of yield* withDatabase(disks)) {
			for (const { memberId, alarm } of disk.database.alarms) {
				yield {
					message: t('{0}: alarm {1} is active for member {2}.', diskLabel(disk), alarm, memberId),
					subject: diskSubject(disk),
					...(alarm === 'CORRUPT' && {
						severity: 'error',
						remedy: t(
							'Before you recover, find the corrupt member: `quorum inspect PATH OTHER` compares the data of members at one revision.',
						),
					}),
				};
			}
		}
	},
});
