import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** kubeadm rejects a file with both a local and an external etcd. */
export default configCheck({
	id: 'config/etcd-local-and-external',
	title: 'etcd is configured as both local and external',
	remedy: 'Keep "local" if kubeadm runs etcd, or "external" if etcd is managed separately.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root) {
		const external = fieldAt(root, 'etcd', 'external');
		if (external && isThere(external) && isThere(fieldAt(root, 'etcd', 'local'))) {
			yield problemAt(external, t('"external" and "local" cannot be used together.'), { part: 'key' });
		}
	},
});

/** An empty object counts as set, a field without a value does not. */
function isThere(site: Site | undefined): boolean {
	return site !== undefined && !(site.node.kind === 'scalar' && site.node.type === 'null');
}
