import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { numberOf } from '../../../model/kubernetes.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { deploymentsWithoutPods } from '../../analysis/workloads/silent-workloads.ts';

/** A controller that does not work also leaves the status unchanged, so the Deployment can look available. */
export default check({
	id: 'kubernetes/pods-not-created',
	title: 'Deployment has no pods',
	remedy: 'Read the log of kube-controller-manager.',
	severity: 'error',
	symptomOf: ['dependent'],
	needs: ['deployments', 'pods', 'kubeEvents', 'now'],
	*run(facts) {
		for (const deployment of deploymentsWithoutPods(facts, facts.now)) {
			const ready = numberOf(deployment, 'status', 'readyReplicas') ?? 0;
			yield problemWith(
				deployment,
				t('{0} has no pods, and none is being created. Its status counts {1} as ready.', called(deployment), ready),
			);
		}
	},
});
