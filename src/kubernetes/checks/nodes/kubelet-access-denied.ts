import { check } from '../../../engine/check.ts';
import { itemsOf, type KubeObject, textOf } from '../../../model/kubernetes.ts';
import { parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';

const wanted = 'kubeadm:apiserver-kubelet-client';

/** First patch of each minor version in which the API server's certificate no longer has this permission by default. */
const since: Readonly<Record<number, number>> = { 33: 12, 34: 8, 35: 5, 36: 1 };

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
		const version = parseVersion(apiServerVersion.gitVersion);
		const first = version && (version.minor > 36 ? 0 : since[version.minor]);
		if (
			etcdAccess.distribution !== 'kubeadm' ||
			version === undefined ||
			first === undefined ||
			version.patch < first
		) {
			yield { notApplicable: t('This Kubernetes version and distribution do not require the ClusterRoleBinding.') };
			return;
		}
		if (!clusterRoleBindings.objects.some(grantsKubelets)) {
			yield {
				message: t(
					'ClusterRoleBinding {0} is missing. Unless another binding grants the same, kubectl logs, exec and port-forward fail for all users.',
					wanted,
				),
				subject: { kind: 'cluster' },
			};
		}
	},
});

function grantsKubelets(binding: KubeObject): boolean {
	const role = textOf(binding, 'roleRef', 'name');
	return (
		(role === 'system:kubelet-api-admin' || role === 'cluster-admin') &&
		itemsOf(binding, 'subjects').some(subject => textOf(subject, 'name') === 'kube-apiserver-kubelet-client')
	);
}
