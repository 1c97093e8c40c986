import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { conditionOf, isRow, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { keyOf } from '../../analysis/lookup.ts';
import { recentEvents } from '../../events/events.ts';
import { componentStartMs, phaseOf } from '../../analysis/pods.ts';
import { isOlder } from '../../analysis/time.ts';
import { perWorkload, type Sight } from '../../analysis/workloads/workloads.ts';

/** A pod in a crash loop is Running between its crashes. Quorum default. */
const manyRestarts = 5;
/** If an event shows that the kubelet restarts it after a failure. Quorum default. */
const restartsWithEvent = 3;
/** Source: Kubernetes, the kubelet forgets earlier crashes after a run of this length. */
const backOffResetMs = 600_000;

type Printed = { readonly state: string };

/** A table of kubectl shows that the pod does not work. It shows neither the container nor the reason. */
export default check({
	id: 'kubernetes/pod-not-healthy',
	title: 'Pod in kubectl output is not healthy',
	remedy: 'Inspect the output of `kubectl describe pod POD --namespace NAMESPACE`.',
	severity: 'error',
	symptomOf: ['nodeDown', 'dependent'],
	needs: ['pods', 'now'],
	uses: ['kubeEvents'],
	acceptsPartial: true,
	*run({ pods, kubeEvents, now }) {
		const rows = pods.objects.filter(isRow);
		const restarted = new Set(
			recentEvents(rows.length > 0 ? (kubeEvents?.objects ?? []) : [], now, backOffResetMs)
				.filter(({ message }) => /^Back-off restarting|probe, will be restarted$/.test(message))
				.map(({ object }) => keyOf(object)),
		);
		const sights = rows.flatMap((pod): Sight<Printed>[] => {
			const [ready, status, restarts = ''] = ['ready', 'status', 'restarts'].map(column =>
				textOf(pod, 'status', 'printed', column),
			);
			const restartedAt = textOf(pod, 'status', 'printed', 'restartTime');
			const isReady = conditionOf(pod, 'Ready')?.status === 'True';
			const enough = restarted.has(keyOf(pod)) ? restartsWithEvent : manyRestarts;
			const isLooping = parseInt(restarts) >= enough && !isOlder(now, restartedAt, backOffResetMs);
			// The scheduler has said why, so another check reports it.
			if (
				status === undefined ||
				phaseOf(pod) === 'Succeeded' ||
				conditionOf(pod, 'PodScheduled') ||
				(isReady && !isLooping)
			) {
				return [];
			}
			const detail = `${ready} ${status}${isReady ? `, RESTARTS ${restarts}` : ''}`;
			return [{ pod, key: `${canBeNormal(pod, status, restarts, now)} ${status}`, detail, data: { state: detail } }];
		});
		for (const { about, label, key, detail } of perWorkload(sights)) {
			const message = t('{0} is not healthy: {1}.', label, detail);
			yield { message, ...about, ...(key.startsWith('true') && { severity: 'warning' as const }) };
		}
	},
});

/** It starts, it is being deleted, or it has ended and can have a successor. */
function canBeNormal(pod: KubeObject, status: string, restarts: string, now: number): boolean {
	const isStarting =
		/^(?:Pending|ContainerCreating|PodInitializing|Running|NotReady|Init:\d.*)$/.test(status) &&
		restarts === '0' &&
		!isOlder(now, pod.metadata.creationTimestamp, componentStartMs);
	// The kubelet gives this reason to the containers of a pod that it has evicted.
	const hasEnded = status.endsWith('ContainerStatusUnknown');
	return isStarting || hasEnded || !/^(?:Running|Pending|Unknown)$/.test(phaseOf(pod));
}
