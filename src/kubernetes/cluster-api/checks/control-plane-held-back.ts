import { check } from '../../../engine/check.ts';
import { clusterApiObjects, failing, reasonWords } from '../checks.ts';
import { controlledBy } from '../fleet.ts';
import { newConditionsOf } from '../objects.ts';
import { hasLasted, isSettling } from '../progress.ts';
import { type KubeEvent, recentEvents } from '../../events/events.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { t } from '../../../base/localize.ts';

/** The control plane is not scaled or upgraded until every member and component is healthy. */
export default check({
	id: 'cluster-api/control-plane-held-back',
	title: 'Control plane scaling or upgrade is blocked',
	remedy: 'First fix the problem that the controller reports.',
	severity: 'warning',
	symptomOf: ['blocked'],
	needs: ['kubeEvents', 'kubeadmControlPlanes', 'machines', 'now'],
	*run({ kubeEvents, kubeadmControlPlanes, machines, now }) {
		const controlPlanes = yield* clusterApiObjects(kubeadmControlPlanes);
		const events = recentEvents(kubeEvents.objects, now, 3_600_000).filter(({ reason }) =>
			['ControlPlaneUnhealthy', 'FailedScaleUp', 'FailedScaleDown'].includes(reason),
		);
		for (const controlPlane of controlPlanes) {
			const change =
				newConditionsOf(controlPlane).find(
					({ type, status }) => /^Scaling(?:Up|Down)$/.test(type) && status === 'True',
				) ??
				failing(controlPlane, 'Resized') ??
				failing(controlPlane, 'MachinesSpecUpToDate');
			// The controller always waits for a Machine that joins or leaves.
			if (
				!change ||
				!hasLasted(change, now) ||
				controlledBy(machines, controlPlane).some(each => isSettling(each, now))
			) {
				continue;
			}
			const since = Date.parse(change.lastTransitionTime) || 0;
			const own = events.filter(({ object, last }) => object.uid === controlPlane.metadata.uid && last >= since);
			const newest = own.reduce<KubeEvent | undefined>((a, b) => (a && a.last >= b.last ? a : b), undefined);
			const why = newest ? wholeMessage(newest.message) : change.message.includes('blocked') && reasonWords(change);
			if (why) {
				yield problemWith(controlPlane, t('Scaling or upgrade of {0} is blocked: {1}', called(controlPlane), why), {
					condition: change,
				});
			}
		}
	},
});
