import type { KubeObject } from '../../../../src/model/kubernetes.ts';

/** kubeadm's ConfigMaps with these documents. */
export function toConfigMaps(cluster: string, kubelet: string): KubeObject[] {
	return Object.entries({ 'kubeadm-config': { ClusterConfiguration: cluster }, 'kubelet-config': { kubelet } }).map(
		([name, data]) => ({
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: { name, namespace: 'kube-system', uid: '' },
			data,
		}),
	);
}
