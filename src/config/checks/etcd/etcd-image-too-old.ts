import { configCheck } from '../../analysis/config-check.ts';
import { deleteFix, problemAt, textsAt } from '../../analysis/config-tree.ts';
import { compareVersions, parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { findConfiguration } from '../../kubeadm/effective-components.ts';
import { buildStaticPods } from '../../kubeadm/static-pods.ts';
import { flagStatus } from '../../schema/etcd/etcd-flags.ts';
import { oldestMinor } from '../../schema/flags/kubernetes-flags.ts';

/** Older versions have no more flags than this one, the oldest in the table. */
const oldest = { major: 3, minor: 4, patch: 0 };

/** kubeadm chooses the flags of etcd for its own etcd version. Another version does not start if it lacks one of them. */
export default configCheck({
	id: 'config/etcd-image-too-old',
	title: 'etcd image does not fit this kubeadm version',
	remedy: 'Remove the tag. kubeadm then uses the etcd image that it was tested with.',
	// Source: kubeadm's getEtcdCommand; pull request 135701 of Kubernetes.
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const site of textsAt(root, 'etcd.local.imageTag')) {
			const configuration = findConfiguration(around);
			const { version } = configuration.release;
			const tag = parseVersion(site.text);
			const flags = buildStaticPods(configuration).find(({ name }) => name === 'etcd')?.flags ?? [];
			const etcd = tag && compareVersions(tag, oldest) < 0 ? oldest : tag;
			const isLacking = etcd && flags.some(({ name, setting }) => !setting && flagStatus(name, etcd) === 'unknown');
			if (isLacking && version.major === 1 && version.minor >= oldestMinor) {
				const message = t(
					'kubeadm {0} starts etcd with flags that {1} does not support.',
					`1.${version.minor}`,
					site.text,
				);
				yield problemAt(site, message, { fix: deleteFix(t('Remove the tag'), site) });
			}
		}
	},
});
