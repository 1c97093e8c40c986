import { check } from '../../../engine/check.ts';
import { problemWith } from '../../analysis/problem.ts';
import { defaultPatience, sentenceOf, severityOf } from '../blockers/blocker.ts';
import { walkAll } from '../blockers/walk.ts';
import { clusterApiObjects } from '../checks.ts';
import { fleetNeeds, fleetUses } from '../fleet.ts';

/** The conditions of a Cluster only sum up those of its objects. The deepest object that is not ready gives the reason. */
export default check({
	id: 'cluster-api/blocked',
	title: 'Workload cluster does not reach its desired state',
	remedy: 'Run `quorum capi describe NAME` to find the object that causes the problem.',
	severity: 'error',
	needs: fleetNeeds,
	uses: fleetUses,
	params: {
		errorSeconds: {
			default: defaultPatience.errorSeconds,
			unit: 'seconds',
			description: 'Time after which an error of a controller or a missing object is reported',
			source: 'Quorum default: the objects of a manifest are created one after the other',
		},
		waitSeconds: {
			default: defaultPatience.waitSeconds,
			unit: 'seconds',
			description: 'Time without progress after which a step that reports no error is shown as info',
			source: 'Quorum default: longer if other Machines of the Cluster needed longer',
		},
		stuckMinutes: {
			default: defaultPatience.stuckMinutes,
			unit: 'minutes',
			description: 'Time without progress after which such a step is a warning or an error',
			source: 'Quorum default: more than the default nodeStartupTimeout of 10 min',
		},
	},
	*run(facts, patience) {
		yield* clusterApiObjects(facts.clusters);
		for (const blocker of walkAll(facts).flatMap(({ blockers }) => blockers)) {
			const severity = severityOf(blocker, facts.now, patience);
			if (severity) {
				const { object, anchor, kind, shared, condition } = blocker;
				const problem = problemWith(object, sentenceOf(blocker), { severity, ...(anchor && { anchor }) });
				yield { ...problem, data: { kind, shared, condition: condition?.type } };
			}
		}
	},
});
