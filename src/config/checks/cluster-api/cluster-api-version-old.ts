import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** Cluster API 1.11 introduced v1beta2 and deprecated v1beta1. Release 1.16 (April 2027) stops serving v1beta1. */
export default configCheck({
	id: 'config/cluster-api-version-old',
	title: 'Cluster API apiVersion is deprecated or removed',
	remedy: 'Migrate the manifest to v1beta2 if you use Cluster API 1.11 or later.',
	// Source: the book of Cluster API, "Cluster API v1beta1 deprecation".
	severity: 'info',
	kinds: ['cluster-api/'],
	*each(root) {
		const site = fieldAt(root, 'apiVersion');
		const isCore = /^(?:(?:controlplane|bootstrap|addons)\.)?cluster\.x-k8s\.io\/v1(?:alpha\d|beta1)$/.test(
			root.document.apiVersion,
		);
		const isGone = root.document.apiVersion.includes('/v1alpha');
		if (site && isCore && /^(?:Kubeadm|Cluster|Machine)/.test(root.document.kind.split('/')[1] ?? '')) {
			const message = isGone
				? t('{0} is no longer served.', root.document.apiVersion)
				: t('{0} is deprecated since Cluster API 1.11 and is removed in 1.16.', root.document.apiVersion);
			yield problemAt(site, message, isGone ? { severity: 'warning' } : {});
		}
	},
});
