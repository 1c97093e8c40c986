import { namesOf } from '../../../base/name-list.ts';
import { nameOf } from '../../../etcd/analysis/names.ts';
import { findRaisers, findUnmeasured, sizesOf } from '../../../etcd/analysis/space.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { cause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { disarmPlan } from '../../../etcd/steps/space-steps.ts';

/**
 * The NOSPACE alarm is active although there is free space. etcd never clears it by itself, so writes fail until you
 * disarm it.
 */
export default cause({
	id: 'etcd/alarm-left',
	title: 'NOSPACE alarm is still active, although space was freed',
	isProved: true,
	needs: ['statuses', 'metrics', 'now'],
	uses: ['memberLists', 'peerConnections'],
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
		// It takes no writes, so the others can work without the alarm.
		const down = namesOf(findRaisers(facts, findings, ['down']).map(nameOf));
		const doubt = t('{0} raised the alarm and is down. If it is still full, the alarm returns after its start.', down);
		const figures = sizes.map(({ from, sizeBytes, quotaBytes }) =>
			t('{0} uses {1} of {2}.', nameOf(from), formatBytes(sizeBytes), formatBytes(quotaBytes)),
		);
		yield {
			because: t('the NOSPACE alarm is still active, although there is free space'),
			evidence: down === '' ? figures : [doubt, ...figures],
			isProved: down === '',
			action: [disarmPlan(facts)],
			impact: 'writes',
			...(alarm.anchor && { anchor: alarm.anchor }),
		};
	},
});
