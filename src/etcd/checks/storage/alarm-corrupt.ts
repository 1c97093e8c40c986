import { alarmed, whoIs } from '../../analysis/alarms.ts';
import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation, composed } from '../../../procedures/remedy.ts';
import { replaceWrongSide } from '../../../procedures/member-remedies.ts';

/** etcd detected that members have different data. It rejects all requests for keys until the alarm is disarmed. */
export default check({
	id: 'etcd/alarm-corrupt',
	title: 'CORRUPT alarm is active',
	remedy: composed(
		'Compare the members at one revision with `quorum diagnose --deep`.',
		replaceWrongSide,
		byInstallation({
			usual: 'When all hashes match, run `quorum alarm disarm --alarm CORRUPT`.',
			statefulSet: 'Disarm the alarm only when all hashes match.',
		}),
	),
	severity: 'error',
	needs: [],
	helps: ['alarms', 'statuses', 'memberLists'],
	*run(facts) {
		for (const id of yield* alarmed('CORRUPT', facts)) {
			const who = whoIs(id, facts);
			// etcd raises the alarm for member 0 if it cannot determine which member is wrong.
			yield id === '0'
				? {
						message: t('etcd detected corrupt data but cannot identify the member. It rejects all requests for keys.'),
						subject: { kind: 'cluster' },
						anchor: etcdImage(),
					}
				: {
						message: t(
							'etcd found different data on its members and raised the alarm for {0}. It rejects all requests for keys.',
							labelOf(who) || id,
						),
						subject: subjectOf(who),
						anchor: etcdImage(who),
					};
		}
	},
});
