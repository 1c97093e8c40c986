import { check } from '../../../engine/check.ts';
import { limitPathOf, unhealthyOf } from '../blockers/unhealthy.ts';
import { ofSameCluster } from '../fleet.ts';
import { clusterApiObjects, failing, reasonWords } from '../checks.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { t } from '../../../base/localize.ts';

/** If too many Machines are unhealthy, the MachineHealthCheck remediates none. */
export default check({
	id: 'cluster-api/health-check-suspended',
	title: 'MachineHealthCheck does not allow remediation',
	remedy:
		'Find the common cause of the unhealthy Machines. The limit is unhealthyLessThanOrEqualTo (maxUnhealthy in v1beta1).',
	severity: 'warning',
	symptomOf: ['blocked'],
	needs: ['machineHealthChecks', 'machines'],
	*run({ machineHealthChecks, machines }) {
		for (const own of yield* clusterApiObjects(machineHealthChecks)) {
			const allowed = failing(own, 'RemediationAllowed');
			if (allowed && unhealthyOf(own, ofSameCluster(machines, own)).length > 0) {
				yield problemWith(own, t('{0} does not remediate Machines: {1}', called(own), reasonWords(allowed)), {
					condition: allowed,
					anchor: fieldAnchor(own, ...limitPathOf(own)),
				});
			}
		}
	},
});
