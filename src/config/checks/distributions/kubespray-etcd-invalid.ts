import { configCheck } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';

const types = ['host', 'docker', 'kubeadm'];

/** Kubespray validates only how etcd is deployed, not its other settings. */
export default configCheck({
	id: 'config/kubespray-etcd-invalid',
	title: 'Kubespray etcd variables are invalid',
	remedy:
		'Set etcd_deployment_type to "host" or "kubeadm", or to "docker" if the container manager is Docker. Keep the certificates enabled.',
	// Source: roles/validate_inventory and roles/etcd of Kubespray.
	severity: 'error',
	kinds: ['kubespray'],
	fixIsRemedy: true,
	*each(root) {
		const type = scalarOf(fieldAt(root, 'etcd_deployment_type'));
		const manager = scalarOf(fieldAt(root, 'container_manager'));
		if (type && !types.includes(type.text)) {
			const meant = nearest(type.text, types);
			const fix = meant === undefined ? undefined : setFix(t('Use "{0}"', meant), type, meant);
			yield problemAt(type, t('"{0}" is not supported. Supported values: {1}.', type.text, types.join(', ')), { fix });
		} else if (type?.text === 'docker' && manager && manager.text !== 'docker') {
			yield problemAt(type, t('"docker" requires "container_manager: docker".'));
		}
		for (const name of ['etcd_secure_client', 'etcd_peer_client_auth']) {
			const site = scalarOf(fieldAt(root, name));
			if (site && booleanOf(site) === false) {
				yield problemAt(site, t('Client certificates are not required.'), { severity: 'warning' });
			}
		}
	},
});
