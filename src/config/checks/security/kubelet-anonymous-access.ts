import { configCheck } from '../../analysis/config-check.ts';
import { judgeKubeletAnonymous } from '../../analysis/open-access.ts';
import { findOpenKubelets, kubeletKinds } from '../../kubeadm/kubelet-access.ts';

/** With anonymous access, one wrong role binding opens the node to its network. The read-only port checks no client at all. */
export default configCheck({
	id: 'config/kubelet-anonymous-access',
	title: 'Kubelet accepts anonymous requests',
	remedy:
		'Set anonymous access to false and the read-only port to 0. The API server and monitoring agents then need credentials for port 10250.',
	severity: 'warning',
	kinds: kubeletKinds,
	each: (root, around) => findOpenKubelets(root, around, judgeKubeletAnonymous),
});
