import { configCheck } from '../../analysis/config-check.ts';
import { judgeKubeletAuthorization } from '../../analysis/open-access.ts';
import { findOpenKubelets, kubeletKinds } from '../../kubeadm/kubelet-access.ts';

/** The API of the kubelet runs commands in any pod of its node. AlwaysAllow is the default of a kubelet that has no configuration file. */
export default configCheck({
	id: 'config/kubelet-authorization-off',
	title: 'Kubelet authorizes every request',
	remedy:
		'Set the authorization mode to Webhook, and turn anonymous access off. The kubelet then needs the client CA of the cluster.',
	severity: 'error',
	kinds: kubeletKinds,
	each: (root, around) => findOpenKubelets(root, around, judgeKubeletAuthorization),
});
