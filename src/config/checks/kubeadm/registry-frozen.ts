import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { kubernetesOf } from '../../schema/targets.ts';

/** This registry has had no new images since April 2023, and existing ones can be removed. */
export default configCheck({
	id: 'config/registry-frozen',
	title: 'Images come from the frozen registry k8s.gcr.io',
	remedy: 'Use registry.k8s.io.',
	// Source: the blog of Kubernetes, "k8s.gcr.io Image Registry Will Be Frozen".
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration', 'static-pod', 'workload'],
	*each(root, around) {
		const patterns = [
			'imageRepository',
			'dns.imageRepository',
			'etcd.local.imageRepository',
			'spec.containers.*.image',
			'spec.template.spec.containers.*.image',
		];
		for (const site of textsAt(root, ...patterns)) {
			if (/^k8s\.gcr\.io(?:\/|$)/.test(site.text)) {
				// It keeps the images that pods name, and those of the releases whose default it was.
				const isStillThere =
					site.path.at(-1) === 'image' || kubernetesOf(around.bundle, around.targets).version.minor < 25;
				const moved = site.text.replace('k8s.gcr.io', 'registry.k8s.io');
				yield problemAt(site, t('k8s.gcr.io has been frozen since April 2023 and gets no new images.'), {
					...(isStillThere && { severity: 'info' }),
					fix: setFix(t('Use "{0}"', moved), site, moved),
				});
			}
		}
	},
});
