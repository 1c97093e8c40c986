import { check } from '../../../engine/check.ts';
import { clusterApiObjects } from '../checks.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { numberOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Without its controllers, Cluster API does nothing and reports no error. */
export default check({
	id: 'cluster-api/controllers-down',
	title: 'Cluster API controller is not running',
	remedy: 'Check the events and logs of its pods.',
	severity: 'error',
	needs: ['deployments', 'clusters'],
	acceptsPartial: true,
	*run({ deployments, clusters }) {
		yield* clusterApiObjects(clusters);
		for (const deployment of deployments.objects.filter(
			({ metadata }) => 'cluster.x-k8s.io/provider' in (metadata.labels ?? {}),
		)) {
			const [ready, wanted] = [
				numberOf(deployment, 'status', 'readyReplicas') ?? 0,
				numberOf(deployment, 'spec', 'replicas') ?? 1,
			];
			if (ready < Math.max(1, wanted)) {
				yield problemWith(
					deployment,
					wanted === 0
						? t('{0} is scaled to 0 replicas.', called(deployment))
						: t('{0} has {1} of {2} {2|pod|pods} ready.', called(deployment), ready, wanted),
				);
			}
		}
	},
});
