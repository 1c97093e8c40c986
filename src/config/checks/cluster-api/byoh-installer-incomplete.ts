import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** The installer downloads Kubernetes from this bundle. Without its address, nothing is installed on the host. */
export default configCheck({
	id: 'config/byoh-installer-incomplete',
	title: 'BYOH installer has no Kubernetes bundle',
	remedy: 'Set bundleRepo and bundleType in the template.',
	// Source: the types of K8sInstallerConfigTemplate in cluster-api-provider-bringyourownhost.
	severity: 'error',
	kinds: ['cluster-api/K8sInstallerConfigTemplate', 'cluster-api/K8sInstallerConfig'],
	*each(root) {
		const isTemplate = root.document.kind.endsWith('Template');
		const spec = fieldAt(root, 'spec', ...(isTemplate ? ['template', 'spec'] : []));
		for (const key of ['bundleRepo', 'bundleType']) {
			const field = spec && fieldAt(spec, key);
			if (!isSet(field)) {
				yield problemAt(field ?? spec ?? fieldAt(root, 'spec') ?? root, t('"{0}" is required.', key), {
					part: 'key',
				});
			}
		}
	},
});
