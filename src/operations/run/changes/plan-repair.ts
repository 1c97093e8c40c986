import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { NamedRepair } from '../../../model/changes/find-fix.ts';
import type { ClusterState } from '../../cluster-state.ts';
import { disarmPlan, nospacePlan } from '../../maintenance/alarms.ts';
import { replaceMemberPlan } from '../../maintenance/members.ts';
import { raiseQuotaPlan } from '../../maintenance/raise-quota.ts';
import { renewCertificatesPlan } from '../../maintenance/renew-certificates.ts';
import type { Plan } from '../../plan.ts';
import { newSnapshotPath } from '../maintenance.ts';

/** The plan that a step names, with the default of each option. Throws `ExpectedError` if the plan is refused. */
export function planRepair(state: ClusterState, { repair, memberId = '', quotaBytes = 0 }: NamedRepair): Plan {
	const placeOf = (): undefined => undefined;
	switch (repair) {
		case 'disarm':
			return disarmPlan(state, 'NOSPACE');
		case 'free-space':
			return nospacePlan(state, { isEarly: true, snapshotPath: newSnapshotPath(state), placeOf });
		case 'raise-quota':
			return raiseQuotaPlan(state, quotaBytes, placeOf);
		case 'renew':
			return renewCertificatesPlan(state, memberId);
		case 'replace':
			return replaceMemberPlan(state, { member: memberId, snapshotPath: newSnapshotPath(state) });
		default:
			// Only findings have the other plans, and no step of a cause.
			throw new ExpectedError(t('Follow the steps of this cause.'));
	}
}
