import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { compareVersions, parseVersion } from '../../../base/version.ts';

/** kubeadm 1.16 introduced tags such as `3.3.15-0`; before, they were `3.3.10`. */
const firstWithSuffix = { major: 3, minor: 3, patch: 15 };

/** Each registry has its own tag format. An image with the other format does not exist, so the pod cannot start. */
export default configCheck({
	id: 'config/etcd-image-tag-form',
	title: 'etcd image tag has the format of another registry',
	remedy:
		'Use 3.5.21-0 for registry.k8s.io/etcd, and v3.5.21 for quay.io/coreos/etcd and gcr.io/etcd-development/etcd.',
	severity: 'warning',
	kinds: ['static-pod', 'workload'],
	*each(root) {
		for (const site of textsAt(root, 'spec.containers.*.image', 'spec.template.spec.containers.*.image')) {
			const [, registry, tag] =
				/^(registry\.k8s\.io|k8s\.gcr\.io|quay\.io\/coreos|gcr\.io\/etcd-development)\/etcd:([^@]+)/.exec(site.text) ??
				[];
			const isKubernetes = registry?.includes('k8s') ?? false;
			const form = isKubernetes ? /^v?\d+\.\d+\.\d+-(?:\d+|alpha|beta|rc)/ : /^v\d+\.\d+\.\d+/;
			const isOld = isKubernetes && compareVersions(parseVersion(tag ?? '') ?? firstWithSuffix, firstWithSuffix) < 0;
			if (!isOld && registry !== undefined && tag !== undefined && /^v?\d+\.\d+\.\d+/.test(tag) && !form.test(tag)) {
				yield problemAt(site, t('{0} has no tags with the format "{1}".', registry, tag));
			}
		}
	},
});
