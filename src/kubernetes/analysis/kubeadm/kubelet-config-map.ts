import type { ObjectReference } from '../../../model/kubernetes.ts';

/** kubeadm writes the configuration of each kubelet from it. */
export const kubeletConfigMap: ObjectReference = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	namespace: 'kube-system',
	name: 'kubelet-config',
};
