import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { kubeadmKinds, kubeadmSpecOf } from '../../schema/cluster-api/cluster-api.ts';

/** kubeadm can use an external etcd without certificates, but Cluster API requires them. */
export default configCheck({
	id: 'config/cluster-api-external-etcd-incomplete',
	title: 'Cluster API external etcd settings are incomplete',
	remedy: 'Set endpoints, caFile, certFile and keyFile.',
	// Source: the CRDs of v1beta2.
	severity: 'error',
	kinds: kubeadmKinds,
	*each(root) {
		const spec = root.document.apiVersion.endsWith('/v1beta2') ? kubeadmSpecOf(root) : undefined;
		const external = spec && fieldAt(spec, 'clusterConfiguration', 'etcd', 'external');
		for (const key of external?.node.kind === 'map' ? ['endpoints', 'caFile', 'certFile', 'keyFile'] : []) {
			const field = external && fieldAt(external, key);
			if (external && !isSet(field)) {
				yield problemAt(field ?? external, t('"{0}" is required.', key), { part: 'key' });
			}
		}
	},
});
