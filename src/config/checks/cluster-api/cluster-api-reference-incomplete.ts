import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneOf } from '../../schema/cluster-api/cluster-api.ts';

/** Machines are created from the template that this field refers to. */
export default configCheck({
	id: 'config/cluster-api-reference-incomplete',
	title: 'Control plane infrastructureRef is incomplete',
	remedy: 'Set "kind" and "name" in infrastructureRef, and also "apiGroup" in v1beta2 or "apiVersion" in v1beta1.',
	// Source: the webhook of KubeadmControlPlane.
	severity: 'error',
	kinds: ['cluster-api/KubeadmControlPlane'],
	*each(root) {
		const plane = controlPlaneOf(root);
		const template = plane && fieldAt(plane.spec, 'machineTemplate');
		const holder = plane?.isV1beta2 ? template && fieldAt(template, 'spec') : template;
		const reference = holder && fieldAt(holder, 'infrastructureRef');
		// A patch of a machine template contains only changed fields.
		if (!plane || !template || !fieldAt(plane.spec, 'version')) {
			return;
		}
		if (!reference) {
			// The rule for fields of other API versions reports the old location.
			const isOld = plane.isV1beta2 && fieldAt(template, 'infrastructureRef');
			if (!isOld) {
				yield problemAt(holder ?? template, t('"{0}" is required.', 'infrastructureRef'), { part: 'key' });
			}
			return;
		}
		for (const key of [plane.isV1beta2 ? 'apiGroup' : 'apiVersion', 'kind', 'name']) {
			const field = fieldAt(reference, key);
			if (!isSet(field)) {
				yield problemAt(field ?? reference, t('"{0}" is required.', key), { part: 'key' });
			}
		}
	},
});
