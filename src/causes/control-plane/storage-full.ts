import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { manualCause } from '../../engine/cause.ts';
import { askForSpaceAccess } from '../../etcd/steps/space-steps.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { listRunningLogs, runningLogFacts } from '../../kubernetes/analysis/components/running-logs.ts';
import { findLastRenewal } from '../../kubernetes/analysis/leases.ts';
import { explainsAlarm } from '../../kubernetes/analysis/node-symptoms.ts';
import { quotasOfPods } from '../../kubernetes/analysis/workloads/quota.ts';

/**
 * A full database as the API server shows it: by its size, and by rejected writes or leases that nobody renews. If etcd itself
 * reports the alarm, the cause of that alarm takes these symptoms.
 */
export default manualCause({
	id: 'etcd/space-used-up',
	title: 'Database is filling its space quota',
	needs: ['pods', 'now'],
	uses: [...runningLogFacts, 'statuses', 'health', 'leases', 'apiServerHealth'],
	explains: [
		'etcd/alarm-nospace',
		'etcd/health-failing',
		'etcd/proposals-failing',
		'etcd/quota-near-limit',
		'etcd/requests-failing',
		'kubernetes/leader-flaps',
		'kubernetes/leader-lost',
		'kubernetes/node-lease-stale',
		'kubernetes/storage-near-quota',
	],
	*find(facts, findings) {
		const { pods, statuses = [], health = [] } = facts;
		const size = findings.find(
			({ check, severity }) => check === 'kubernetes/storage-near-quota' && severity === 'error',
		);
		const [smallest] = quotasOfPods(pods.objects).sort((a, b) => a.quotaBytes - b.quotaBytes);
		if (!size || !smallest) {
			return;
		}
		const rejecting = listRunningLogs(facts).find(({ errors }) =>
			errors.some(({ reason }) => reason?.id === 'etcd-quota-exceeded'),
		);
		const sign = rejecting
			? t('The log of {0} on {1} shows writes that were rejected for lack of space.', rejecting.program, rejecting.node)
			: describeStall(facts);
		const wasAsked = answersOf(statuses).length + answersOf(health).length > 0;
		if (wasAsked ? explainsAlarm({ findings }) : sign !== undefined) {
			yield {
				...(!wasAsked && { effect: t('Writes fail') }),
				because: t('the database has reached its space quota of {0} (NOSPACE)', formatBytes(smallest.quotaBytes)),
				evidence: [size.message, ...(sign === undefined ? [] : [sign])],
				action: [askForSpaceAccess()],
				impact: 'writes',
				isProved: rejecting !== undefined,
				anchor: {
					kind: 'flag',
					component: 'etcd',
					flags: ['quota-backend-bytes'],
					...(smallest.name && { member: smallest.name }),
				},
				followsFrom: explainsAlarm,
			};
		}
	},
});

/** Each kubelet and API server renews a lease every 10 s. */
const stallMs = 15_000;

/** Without quorum, leases stop as well, but then reads fail, too. */
function describeStall({ leases, pods, apiServerHealth, now = 0 }: Partial<Facts>): string | undefined {
	const renewedAt = findLastRenewal(leases?.objects ?? []);
	const ageMs = (leases?.readAt ?? now) - renewedAt;
	const reads = apiServerHealth?.readyz.ok === true && !pods?.cached;
	return reads && renewedAt > 0 && ageMs > stallMs
		? t('No lease was renewed for {0}.', formatRoughly(ageMs))
		: undefined;
}
