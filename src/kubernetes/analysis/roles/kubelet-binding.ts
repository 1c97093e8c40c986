import { parseVersion } from '../../../base/version.ts';
import { itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';

export const kubeletBinding = 'kubeadm:apiserver-kubelet-client';

/** First patch of each minor version in which the API server's certificate no longer has this permission by default. */
const since: Readonly<Record<number, number>> = { 33: 12, 34: 8, 35: 5, 36: 1 };

/** Whether this kubeadm issues the API server's certificate for kubelets without a group. Its init and upgrade create the binding. */
export function needsKubeletBinding(release: string): boolean {
	const version = parseVersion(release);
	return version !== undefined && (version.minor > 36 || version.patch >= (since[version.minor] ?? Infinity));
}

export function grantsKubelets(binding: KubeObject): boolean {
	const role = textOf(binding, 'roleRef', 'name');
	return (
		(role === 'system:kubelet-api-admin' || role === 'cluster-admin') &&
		itemsOf(binding, 'subjects').some(subject => textOf(subject, 'name') === 'kube-apiserver-kubelet-client')
	);
}
