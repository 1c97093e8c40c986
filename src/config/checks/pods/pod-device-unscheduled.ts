import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { podKinds, podSpecOf } from '../../schema/pod-specs.ts';

/** The scheduler allocates claimed devices. A pod with nodeName is not scheduled and waits indefinitely. */
export default configCheck({
	id: 'config/pod-device-unscheduled',
	title: 'Pod with device claims bypasses the scheduler',
	remedy: 'Remove nodeName, and select the node with nodeSelector or affinity.',
	// Source: the documentation of Kubernetes, "Dynamic Resource Allocation", on pre-scheduled pods.
	severity: 'error',
	kinds: podKinds,
	*each(root) {
		const spec = podSpecOf(root);
		const node = spec && fieldAt(spec, 'nodeName');
		// In the output of a cluster, nodeName was set by the scheduler.
		const isLive = fieldAt(root, 'metadata', 'uid') !== undefined;
		if (spec && node && isSet(node) && isSet(fieldAt(spec, 'resourceClaims')) && !isLive) {
			yield problemAt(node, t('Without the scheduler, the devices that this pod claims are not allocated.'), {
				part: 'key',
			});
		}
	},
});
