import { inManifest, kubeletSettings } from './node-remedies.ts';
import { composed, withKubeadm, type Remedy } from './remedy.ts';

export const requireAuthorization: Remedy = inManifest(
	'Set --authorization-mode=Node,RBAC in the manifest of the API server. With --authorization-config, replace AlwaysAllow in that file with Node and RBAC. Clients without a role are then denied. Change one node at a time, and only while the cluster tolerates a failure.',
	'Give the API server the authorization modes Node and RBAC, without AlwaysAllow. Clients without a role are then denied.',
);

const restartKubelet = withKubeadm(
	'With kubeadm, the file is /var/lib/kubelet/config.yaml, and an upgrade writes it from the ConfigMap kubelet-config. Correct both, then restart the kubelet.',
	'',
);

export const requireKubeletAuthorization: Remedy = composed(
	'In KubeletConfiguration, set authorization.mode to Webhook, authentication.anonymous.enabled to false, and authentication.x509.clientCAFile to the CA of the cluster. Correct any flag that overrides them.',
	restartKubelet,
	kubeletSettings,
);

export const requireKubeletLogin: Remedy = composed(
	'In KubeletConfiguration, set authentication.anonymous.enabled to false and readOnlyPort to 0. Correct any flag that overrides them. The API server and monitoring agents then need credentials for port 10250.',
	restartKubelet,
	kubeletSettings,
);
