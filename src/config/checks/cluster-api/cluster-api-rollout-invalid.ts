import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneKinds, controlPlaneOf, integerAt } from '../../schema/cluster-api/cluster-api.ts';

/** Control-plane machines are replaced one at a time. The webhook rejects settings that would remove more. */
export default configCheck({
	id: 'config/cluster-api-rollout-invalid',
	title: 'Control plane rollout settings are invalid',
	remedy:
		'Use RollingUpdate with maxSurge 1, or with maxSurge 0 and at least three machines. Set certificatesExpiryDays to 7 or more.',
	// Source: the webhook of KubeadmControlPlane.
	severity: 'error',
	kinds: controlPlaneKinds,
	*each(root) {
		const plane = controlPlaneOf(root);
		if (!plane) {
			return;
		}
		const { spec, isV1beta2 } = plane;
		const strategy = fieldAt(spec, ...(isV1beta2 ? ['rollout', 'strategy'] : ['rolloutStrategy']));
		const before = fieldAt(spec, ...(isV1beta2 ? ['rollout', 'before'] : ['rolloutBefore']), 'certificatesExpiryDays');
		const type = strategy && scalarOf(fieldAt(strategy, 'type'));
		if (type && type.text !== '' && type.text !== 'RollingUpdate') {
			yield problemAt(type, t('A control plane supports only RollingUpdate.'));
		}
		const surge = strategy && scalarOf(fieldAt(strategy, 'rollingUpdate', 'maxSurge'));
		const replicas = integerAt(fieldAt(spec, 'replicas'));
		if (surge && !['0', '1'].includes(surge.text)) {
			yield problemAt(surge, t('"maxSurge" must be 0 or 1.'));
		} else if (surge?.text === '0' && replicas !== undefined && replicas < 3) {
			yield problemAt(
				surge,
				t('With {0} machines, none can be removed before its replacement exists: "maxSurge" must be 1.', replicas),
			);
		}
		const days = integerAt(before);
		if (before && days !== undefined && days < 7) {
			yield problemAt(before, t('{0} days is less than the minimum of 7 days.', days));
		}
	},
});
