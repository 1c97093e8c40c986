import { check } from '../../../engine/check.ts';
import { clusterApiObjects, reasonWords } from '../checks.ts';
import { newConditionsOf, oldConditionsOf } from '../objects.ts';
import { controlledBy } from '../fleet.ts';
import { hasLasted, isSettling } from '../progress.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { t } from '../../../base/localize.ts';
import { onlyIf, overwriting } from '../../../procedures/remedy.ts';

/** A member without a Machine still counts for quorum, and the controller does not scale or replace Machines. */
export default check({
	id: 'cluster-api/members-and-machines-differ',
	title: 'etcd members do not match the Machines',
	remedy: onlyIf(
		'Run `quorum diagnose` for the workload cluster. Continue only if its other members have a quorum, and the machine of this one is gone for good.',
		overwriting('With that connection, run `quorum member remove ID` for the etcd member that has no Machine.'),
	),
	severity: 'error',
	needs: ['kubeadmControlPlanes', 'machines', 'now'],
	acceptsPartial: true,
	*run({ kubeadmControlPlanes, machines, now }) {
		const mismatch = /does not match the list of Machines|does not have a corresponding (?:Machine|Node)/;
		for (const controlPlane of yield* clusterApiObjects(kubeadmControlPlanes)) {
			const own = controlledBy(machines, controlPlane);
			const conditions = [controlPlane, ...own].flatMap(object => [
				...newConditionsOf(object),
				...oldConditionsOf(object),
			]);
			const found = conditions.find(({ status, message }) => status !== 'True' && mismatch.test(message));
			// A member joins before its Machine has a node.
			if (found && hasLasted(found, now) && !own.some(machine => isSettling(machine, now))) {
				yield problemWith(controlPlane, t('{0}: {1}', called(controlPlane), reasonWords(found)), { condition: found });
			}
		}
	},
});
