import { cause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { resolveSteps } from '../../../etcd/steps/space-steps.ts';
import { awaitVoters, respondingVoters } from '../../../etcd/steps/steps.ts';

/** The NOSPACE alarm is active, and sizes or quotas are not known, as in most output of etcdctl. */
export default cause({
	id: 'etcd/alarm-active',
	title: 'NOSPACE alarm is active',
	needs: ['now'],
	uses: ['statuses', 'memberLists'],
	explains: ['etcd/alarm-nospace', 'etcd/quota-near-limit', 'etcd/health-failing'],
	isFallback: true,
	*find({ now, statuses = [], memberLists = [] }, findings) {
		const alarms = findings.filter(({ check }) => check === 'etcd/alarm-nospace');
		const [first] = alarms;
		const facts = { now, statuses, memberLists };
		if (first) {
			yield {
				because: t('the database reached its space quota, and the NOSPACE alarm is active'),
				evidence: alarms.map(({ message }) => message),
				action:
					respondingVoters(facts).length > 0
						? [...awaitVoters(facts), ...resolveSteps(facts, true)]
						: [manual(first.remedy)],
				impact: 'writes',
				...(first.anchor && { anchor: first.anchor }),
			};
		}
	},
});
