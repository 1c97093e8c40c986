import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, fieldsOf, isSet, problemAt, sitesAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { configVersionOf, criTableOf } from '../../schema/runtime/containerd.ts';

/** `config_path` replaces the older tables for registries. With both, containerd runs, but does not serve the CRI. */
export default configCheck({
	id: 'config/containerd-registry-conflict',
	title: 'Registries of containerd are configured in two ways',
	remedy: 'Move these settings to a hosts.toml below config_path, or remove config_path.',
	severity: 'error',
	kinds: ['containerd'],
	*each(root) {
		const cri = criTableOf(root, 'images');
		const registry = cri && fieldAt(cri, 'registry');
		if (!registry || !isSet(fieldAt(registry, 'config_path'))) {
			return;
		}
		const mirrors = fieldAt(registry, 'mirrors');
		const [mirror] = mirrors ? fieldsOf(mirrors) : [];
		if (mirror) {
			yield problemAt(mirror, t('containerd does not serve the CRI if both mirrors and config_path are set.'));
		}
		const [tls] = sitesAt(registry, ['configs', '*', 'tls']);
		if (tls && configVersionOf(root) < 3) {
			yield problemAt(tls, t('containerd 1 does not serve the CRI if both a tls table and config_path are set.'));
		}
	},
});
