import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { apiServersOf, etcdProcessesOf } from '../../schema/components.ts';
import { containerSites } from '../../schema/settings.ts';

/** The control plane must be able to start without the network, or while a registry in the cluster is not available. */
export default configCheck({
	id: 'config/static-pod-image-pulled',
	title: 'Static pod cannot start without its image registry',
	remedy: 'Set imagePullPolicy: IfNotPresent, as kubeadm does.',
	severity: 'warning',
	kinds: ['static-pod'],
	*each(root, around) {
		if (etcdProcessesOf(root, around).length + apiServersOf(root, around).length === 0) {
			return;
		}
		for (const container of containerSites(root)) {
			const policy = scalarOf(fieldAt(container, 'imagePullPolicy'));
			if (policy?.text === 'Always') {
				yield problemAt(
					policy,
					t(
						'With the policy Always, every start needs the registry. If it is not reachable, the container does not start.',
					),
					{
						fix: setFix(t('Use "{0}"', 'IfNotPresent'), policy, 'IfNotPresent'),
					},
				);
			}
		}
	},
});
