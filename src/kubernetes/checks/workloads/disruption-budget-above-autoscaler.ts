import { check, pause } from '../../../engine/check.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { selects } from '../../analysis/selectors.ts';
import { podTemplatesOf } from '../../analysis/workloads/templates.ts';
import { fieldOf, numberOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** After the autoscaler scales down, no pod can be evicted. */
export default check({
	id: 'kubernetes/disruption-budget-above-autoscaler',
	title: 'PodDisruptionBudget conflicts with the autoscaler minimum',
	remedy: 'Set minAvailable to less than minReplicas.',
	severity: 'warning',
	needs: [
		'podDisruptionBudgets',
		'horizontalPodAutoscalers',
		'deployments',
		'statefulSets',
		'daemonSets',
		'jobs',
		'cronJobs',
	],
	acceptsPartial: true,
	*run(facts) {
		const autoscalers = facts.horizontalPodAutoscalers.objects;
		const templates = Map.groupBy(
			autoscalers.length > 0 ? podTemplatesOf(facts) : [],
			({ workload }) => workload.metadata.name,
		);
		for (const autoscaler of autoscalers) {
			yield pause;
			const least = numberOf(autoscaler, 'spec', 'minReplicas') ?? 1;
			const target = templates
				.get(textOf(autoscaler, 'spec', 'scaleTargetRef', 'name') ?? '')
				?.find(
					({ workload }) =>
						workload.metadata.namespace === autoscaler.metadata.namespace &&
						workload.kind === textOf(autoscaler, 'spec', 'scaleTargetRef', 'kind'),
				);
			const budget = facts.podDisruptionBudgets.objects.find(
				each =>
					target &&
					each.metadata.namespace === target.workload.metadata.namespace &&
					selects(fieldOf(each, 'spec', 'selector'), target.labels),
			);
			const wanted = budget && numberOf(budget, 'spec', 'minAvailable');
			if (budget && wanted !== undefined && wanted >= least) {
				yield problemWith(
					budget,
					t(
						'{0} requires {1} available {1|pod|pods}, but {2} scales down to {3}.',
						called(budget),
						wanted,
						called(autoscaler),
						least,
					),
					{
						anchor: fieldAnchor(budget, 'spec', 'minAvailable'),
					},
				);
			}
		}
	},
});
