import { check } from '../../../engine/check.ts';
import { grantsKubelets, kubeletBinding, needsKubeletBinding } from '../../analysis/roles/kubelet-binding.ts';
import { t } from '../../../base/localize.ts';

/** Logs, exec, and port-forward fail for all users, including connections to etcd through its pods. */
export default check({
	id: 'kubernetes/kubelet-access-denied',
	title: 'API server has no permission to access the kubelets',
	remedy:
		'Bind the user kube-apiserver-kubelet-client to the ClusterRole system:kubelet-api-admin with the ClusterRoleBinding kubeadm:apiserver-kubelet-client.',
	severity: 'error',
	needs: ['clusterRoleBindings', 'apiServerVersion', 'etcdAccess'],
	// Source: Cluster API, troubleshooting; kubeadm of 1.33.12, 1.34.8, 1.35.5 and 1.36.1
	*run({ clusterRoleBindings, apiServerVersion, etcdAccess }) {
		if (etcdAccess.distribution !== 'kubeadm' || !needsKubeletBinding(apiServerVersion.gitVersion)) {
			yield { notApplicable: t('This Kubernetes version and distribution do not require the ClusterRoleBinding.') };
			return;
		}
		if (!clusterRoleBindings.objects.some(grantsKubelets)) {
			yield {
				message: t(
					'ClusterRoleBinding {0} is missing. Unless another binding grants the same, kubectl logs, exec and port-forward fail for all users.',
					kubeletBinding,
				),
				subject: { kind: 'cluster' },
			};
		}
	},
});
