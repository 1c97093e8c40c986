import { check } from '../../../engine/check.ts';
import { imageOf, imageVersionOf } from '../../analysis/pods.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { seenPods } from '../../analysis/seen-pods.ts';
import { parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { etcdTagFor } from '../../../config/schema/kubernetes-versions.ts';

/** An upgrade does not update an image version that is set explicitly. */
export default check({
	id: 'kubernetes/etcd-older-than-kubeadm',
	title: 'etcd is older than the kubeadm default',
	remedy: 'Remove etcd.local.imageTag from the kubeadm configuration, and upgrade.',
	severity: 'warning',
	needs: ['pods', 'apiServerVersion', 'etcdAccess'],
	*run({ pods, apiServerVersion, etcdAccess }) {
		const tag = etcdTagFor({ ...apiServerVersion, patch: 0 });
		const meant = tag === undefined ? undefined : parseVersion(tag);
		if (etcdAccess.distribution !== 'kubeadm' || meant === undefined) {
			yield { notApplicable: t('The cluster was not created with kubeadm, or its version is not known.') };
			return;
		}
		for (const pod of yield* seenPods(pods.objects, 'etcd')) {
			const version = imageVersionOf(imageOf(pod));
			const isOlderMinor = version && (version.major < meant.major || version.minor < meant.minor);
			if (isOlderMinor) {
				yield problemWith(
					pod,
					t(
						'{0} runs {1}. The kubeadm default for Kubernetes {2} is {3}.',
						called(pod),
						imageOf(pod),
						apiServerVersion.gitVersion,
						tag ?? '',
					),
					{ anchor: { kind: 'image', component: 'etcd' } },
				);
			}
		}
	},
});
