import { alarmed, whoIs } from '../../analysis/alarms.ts';
import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { freeSpace } from '../../../procedures/member-remedies.ts';

/** If one member has no space, the whole cluster rejects writes and allows only reads and deletions. */
export default check({
	id: 'etcd/alarm-nospace',
	title: 'NOSPACE alarm is active',
	remedy: freeSpace(
		'Run `quorum alarm resolve`. It saves a snapshot, compacts if necessary, defragments and disarms the alarm. Compaction permanently deletes older values of keys.',
	),
	severity: 'error',
	needs: [],
	helps: ['alarms', 'statuses', 'memberLists', 'health'],
	*run(facts) {
		// The health page names the alarm, but not who raised it.
		const isOnlyOnPage =
			answersOf(facts.statuses).length + answersOf(facts.alarms).length === 0 &&
			answersOf(facts.health).some(({ answer }) => answer.health?.reason?.includes('NOSPACE'));
		for (const id of isOnlyOnPage ? ['0'] : yield* alarmed('NOSPACE', facts)) {
			const who = whoIs(id, facts);
			yield {
				message: t(
					'{0} has used up its space quota. The cluster rejects writes.',
					id === '0' ? t('A member') : labelOf(who) || id,
				),
				subject: id === '0' ? { kind: 'cluster' } : subjectOf(who),
				anchor: etcdFlagAnchor(['quota-backend-bytes'], who),
			};
		}
	},
});
