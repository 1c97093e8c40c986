import { check } from '../../../engine/check.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { itemsOf, type KubeObject, numberOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The node accepts no new pods that request its devices. */
export default check({
	id: 'kubernetes/device-plugin-down',
	title: 'Device plugin is not running on all nodes',
	remedy: 'Check its pod on the affected node, and restart it.',
	severity: 'warning',
	symptomOf: ['dependent'],
	needs: ['daemonSets'],
	acceptsPartial: true,
	*run({ daemonSets }) {
		for (const set of daemonSets.objects.filter(isDevicePlugin)) {
			const [wanted, ready] = [
				numberOf(set, 'status', 'desiredNumberScheduled') ?? 0,
				numberOf(set, 'status', 'numberReady') ?? 0,
			];
			if (ready < wanted) {
				yield problemWith(set, t('{0} is ready on {1} of {2} {2|node|nodes}.', called(set), ready, wanted));
			}
		}
	},
});

/** Device plugins mount the kubelet's plugin folder or have a matching name. */
function isDevicePlugin(set: KubeObject): boolean {
	const volumes = itemsOf(set, 'spec', 'template', 'spec', 'volumes');
	return (
		/device-plugin|dra-driver|kubelet-plugin/.test(set.metadata.name) ||
		volumes.some(
			volume =>
				/\/var\/lib\/kubelet\/(?:device-plugins|plugins_registry)/.test(textOf(volume, 'hostPath', 'path') ?? '') &&
				!/csi/.test(set.metadata.name),
		)
	);
}
