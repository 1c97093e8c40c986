import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { kubeadmKinds, kubeadmSpecOf } from '../../schema/cluster-api/cluster-api.ts';

/** An invalid image tag of etcd or CoreDNS is rejected. The tag of CoreDNS must contain a version for upgrades. */
export default configCheck({
	id: 'config/cluster-api-image-tag-invalid',
	title: 'etcd or CoreDNS image tag is invalid',
	remedy: 'Use the tag from the registry, for example 3.6.14-0 or v1.14.2.',
	// Source: the webhook of KubeadmControlPlane.
	severity: 'error',
	kinds: kubeadmKinds,
	*each(root) {
		const spec = kubeadmSpecOf(root);
		const cluster = spec && fieldAt(spec, 'clusterConfiguration');
		for (const site of cluster ? textsAt(cluster, 'etcd.local.imageTag', 'dns.imageTag') : []) {
			const isDns = site.path.includes('dns');
			if (!/^\w[\w.-]{0,127}$/.test(site.text)) {
				yield problemAt(site, t('"{0}" is not a valid image tag.', site.text));
			} else if (isDns && !/^v?\d+\.\d+\.\d+/.test(site.text)) {
				yield problemAt(site, t('"{0}" does not contain a CoreDNS version.', site.text));
			}
		}
	},
});
