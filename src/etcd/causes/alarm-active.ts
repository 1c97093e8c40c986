import { cause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import { manual } from '../../model/action.ts';
import { resolvePlan } from './space-steps.ts';
import { respondingVoters } from './steps.ts';

/** Used if sizes or quotas are not known, as in most output of etcdctl. */
export default cause({
	id: 'etcd/alarm-active',
	title: 'NOSPACE alarm is active',
	needs: ['now'],
	uses: ['statuses'],
	explains: ['etcd/alarm-nospace', 'etcd/health-failing'],
	isFallback: true,
	*find({ now, statuses = [] }, findings) {
		const alarms = findings.filter(({ check }) => check === 'etcd/alarm-nospace');
		const [first] = alarms;
		const facts = { now, statuses };
		if (first) {
			yield {
				because: t('the database reached its space quota, and the NOSPACE alarm is active'),
				evidence: alarms.map(({ message }) => message),
				action: respondingVoters(facts).length > 0 ? [resolvePlan(facts, true)] : [manual(first.remedy)],
				impact: 'writes',
				...(first.anchor && { anchor: first.anchor }),
			};
		}
	},
});
