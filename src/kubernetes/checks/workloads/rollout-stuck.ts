import { check } from '../../../engine/check.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { isOlder } from '../../analysis/time.ts';
import { conditionOf, covers, isRow, isWhole, numberOf, type KubeObject } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Old and new versions run side by side until the rollout continues. */
export default check({
	id: 'kubernetes/rollout-stuck',
	title: 'Workload is not fully rolled out',
	remedy:
		'Check the newest pods of the workload. If they cannot start, roll back with `kubectl rollout undo KIND/NAME -n NAMESPACE`.',
	severity: 'error',
	symptomOf: ['dependent'],
	needs: ['deployments', 'statefulSets', 'daemonSets', 'now'],
	uses: ['pods', 'replicaSets', 'savedObjects'],
	acceptsPartial: true,
	params: {
		minutes: {
			default: 10,
			unit: 'minutes',
			description: 'Minimum age of a StatefulSet or DaemonSet before missing pods are reported',
			source: 'progressDeadlineSeconds of a Deployment is 10 minutes by default',
		},
	},
	*run({ deployments, statefulSets, daemonSets, replicaSets, pods, savedObjects, now }, { minutes }) {
		const lacksPods = ({ metadata }: KubeObject): boolean =>
			savedObjects !== undefined && !covers(pods, metadata.namespace);
		const sets = savedObjects && deployments.objects.length === 0 ? (replicaSets?.objects.filter(lacksPods) ?? []) : [];
		const counted = [...statefulSets.objects, ...daemonSets.objects, ...sets];
		for (const deployment of deployments.objects) {
			const progressing = conditionOf(deployment, 'Progressing');
			const failure = conditionOf(deployment, 'ReplicaFailure');
			if (progressing?.status === 'False') {
				const why = progressing.message || progressing.reason;
				yield problemWith(deployment, t('{0} is not progressing: {1}', called(deployment), why), {
					condition: progressing,
				});
			} else if (failure?.status === 'True') {
				const why = failure.message || failure.reason;
				yield problemWith(deployment, t('{0} cannot create pods: {1}', called(deployment), why), {
					condition: failure,
				});
			} else if (isRow(deployment) || lacksPods(deployment)) {
				// Otherwise its conditions or its pods say more.
				counted.push(deployment);
			}
		}
		for (const workload of counted) {
			const { ready, wanted } = countPods(workload);
			const isOld = isOlder(now, workload.metadata.creationTimestamp, minutes * 60_000);
			// The status is outdated until the controller has processed the latest generation.
			const isSeen = (numberOf(workload, 'status', 'observedGeneration') ?? 0) >= (workload.metadata.generation ?? 0);
			// In a transcript, pods can be from a later command.
			const isShown = isOld || (savedObjects !== undefined && (pods?.objects ?? []).length === 0);
			if (isSeen && ready !== undefined && ready < wanted && isShown) {
				yield problemWith(workload, t('{0} has {1} of {2} {2|pod|pods} ready.', called(workload), ready, wanted), {
					// Its pods have the errors, if they are known.
					severity: isOld && lacksPods(workload) ? 'error' : 'warning',
				});
			}
		}
	},
});

/** The API server leaves out a count of 0. A manifest has no status, and a description can lack the count. */
function countPods(workload: KubeObject): { readonly ready: number | undefined; readonly wanted: number } {
	const count = (field: string): number | undefined => numberOf(workload, 'status', field);
	const isZeroLeftOut =
		isWhole(workload) && (workload.kind !== 'Deployment' || count('observedGeneration') !== undefined);
	const ready = count('readyReplicas') ?? count('numberReady') ?? count('availableReplicas');
	return {
		ready: ready ?? (isZeroLeftOut ? 0 : undefined),
		wanted:
			workload.kind === 'DaemonSet'
				? (count('desiredNumberScheduled') ?? 0)
				: (numberOf(workload, 'spec', 'replicas') ?? 1),
	};
}
