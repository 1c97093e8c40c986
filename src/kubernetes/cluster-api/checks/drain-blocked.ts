import { check } from '../../../engine/check.ts';
import { clusterApiObjects } from '../checks.ts';
import { nodeNameOfMachine } from '../objects.ts';
import { drainBlockersOf } from '../../analysis/workloads/drain-blockers.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { t } from '../../../base/localize.ts';

/** A Machine is not deleted until its node is drained. Visible only if the cluster manages itself. */
export default check({
	id: 'cluster-api/drain-blocked',
	title: 'PodDisruptionBudget or volume blocks the drain of a Machine',
	remedy:
		'Allow a disruption in the PodDisruptionBudget, or detach the volume. nodeDrainTimeout limits the duration of a drain.',
	severity: 'error',
	needs: ['machines', 'nodes', 'pods', 'podDisruptionBudgets', 'volumeAttachments'],
	*run(facts) {
		const nodes = new Set(facts.nodes.objects.map(({ metadata }) => metadata.name));
		for (const machine of yield* clusterApiObjects(facts.machines)) {
			const nodeName = nodeNameOfMachine(machine);
			// Another cluster can have a node with the same name, so the Machine must reference it.
			if (machine.metadata.deletionTimestamp !== undefined && nodeName !== undefined && nodes.has(nodeName)) {
				for (const { object, message } of drainBlockersOf(nodeName, facts)) {
					yield problemWith(object, t('{0} blocks the drain of {1}: {2}', called(object), called(machine), message));
				}
			}
		}
	},
});
