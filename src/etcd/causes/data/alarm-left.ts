import { nameOf } from '../../analysis/names.ts';
import { findUnmeasured, sizesOf } from '../../analysis/space.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { cause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { disarmPlan } from '../../steps/space-steps.ts';

/**
 * The NOSPACE alarm is active although there is free space. etcd never clears it by itself, so writes fail until you
 * disarm it.
 */
export default cause({
	id: 'etcd/alarm-left',
	title: 'NOSPACE alarm is still active, although space was freed',
	isProved: true,
	needs: ['statuses', 'metrics', 'now'],
	uses: ['memberLists'],
	explains: ['etcd/alarm-nospace', 'etcd/health-failing', 'etcd/proposals-failing', 'etcd/requests-failing'],
	*find(facts, findings) {
		const alarm = findings.find(({ check }) => check === 'etcd/alarm-nospace');
		const sizes = sizesOf(facts);
		// A member that is still full would raise the alarm again.
		if (
			!alarm ||
			sizes.length === 0 ||
			sizes.some(({ isFull }) => isFull) ||
			findUnmeasured(facts, findings).length > 0
		) {
			return;
		}
		yield {
			because: t('the NOSPACE alarm is still active, although there is free space'),
			evidence: sizes.map(({ from, sizeBytes, quotaBytes }) =>
				t('{0} uses {1} of {2}.', nameOf(from), formatBytes(sizeBytes), formatBytes(quotaBytes)),
			),
			action: [disarmPlan(facts)],
			impact: 'writes',
			...(alarm.anchor && { anchor: alarm.anchor }),
		};
	},
});
