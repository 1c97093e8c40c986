import { check } from '../../../engine/check.ts';
import { formatRoughly } from '../../../base/rough-duration.ts';
import { problemWith } from '../../analysis/problem.ts';
import { isReconnecting } from '../../analysis/components/last-return.ts';
import { findLastRenewal, findLeaseAge } from '../../analysis/leases.ts';
import { isWhole, numberOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';
import { onControlPlane } from '../../../procedures/node-remedies.ts';

const components = ['kube-scheduler', 'kube-controller-manager'];
/** A leader renews its lease far more often, whatever duration it claims. OpenShift's leases last 137 s. */
const longestSeconds = 150;

/** Without a leader, the component does nothing: no pods are scheduled, or no objects are reconciled. */
export default check({
	id: 'kubernetes/leader-lost',
	title: 'kube-scheduler or kube-controller-manager has no leader',
	remedy: onControlPlane('Check the log of the lease holder. A slow etcd can cause it to lose the lease.'),
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['leases', 'now'],
	uses: ['pods'],
	acceptsPartial: true,
	params: {
		graceSeconds: {
			default: 30,
			unit: 'seconds',
			description: 'Additional time after the lease duration before the lease counts as lost',
			source: 'Quorum default: another candidate needs a few seconds to acquire the lease, and clocks can differ',
		},
	},
	*run({ leases, now, pods }, { graceSeconds }) {
		const held = leases.objects.filter(
			({ metadata }) => metadata.namespace === 'kube-system' && components.includes(metadata.name),
		);
		if (held.length === 0) {
			yield { notApplicable: t('No lease of kube-scheduler or kube-controller-manager found.') };
		}
		for (const lease of held.filter(isWhole)) {
			const age = findLeaseAge(leases, lease, now);
			const duration = Math.min(numberOf(lease, 'spec', 'leaseDurationSeconds') ?? 15, longestSeconds) * 1000;
			if (age === undefined || age > duration + graceSeconds * 1000) {
				const { name } = lease.metadata;
				const holder = textOf(lease, 'spec', 'holderIdentity') ?? '';
				yield pods && isReconnecting(pods, name, findLastRenewal([lease]), now)
					? { unknown: t('{0} has no leader yet, because the API server has only just started.', name) }
					: problemWith(lease, describeLoss(name, holder, age));
			}
		}
	},
});

function describeLoss(component: string, holder: string, age: number | undefined): string {
	if (age === undefined) {
		return t('{0} has no leader.', component);
	}
	// A leader that shuts down removes its name from the lease.
	return holder === ''
		? t('{0} has no leader: its lease was last renewed {1} ago.', component, formatRoughly(age))
		: t('{0} has no leader: {1} last renewed its lease {2} ago.', component, holder, formatRoughly(age));
}
