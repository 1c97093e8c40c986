import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** This provider has not changed since February 2024, and supports only v1beta1 of Cluster API. */
export default configCheck({
	id: 'config/byoh-unmaintained',
	title: 'Manifest uses the unmaintained BYOH provider',
	remedy: 'Migrate to another infrastructure provider before Cluster API 1.16, which no longer serves v1beta1.',
	// Source: github.com/vmware-tanzu/cluster-api-provider-bringyourownhost.
	severity: 'info',
	kinds: ['cluster-api/'],
	*each(root) {
		const kind = fieldAt(root, 'kind');
		if (kind && root.document.kind === 'cluster-api/ByoCluster') {
			yield problemAt(kind, t('This provider has not changed since February 2024.'));
		}
	},
});
