import { judgeKubeletAnonymous } from '../../../config/analysis/open-access.ts';
import { check } from '../../../engine/check.ts';
import { requireKubeletLogin } from '../../../procedures/access-remedies.ts';
import { findOpenKubelets } from '../../analysis/open-kubelets.ts';

/** With anonymous access, one wrong role binding opens the node to its network. The read-only port checks no client at all. */
export default check({
	id: 'kubernetes/kubelet-anonymous-access',
	title: 'Kubelet accepts anonymous requests',
	remedy: requireKubeletLogin,
	severity: 'warning',
	needs: ['nodes'],
	uses: ['kubeletAccess', 'kubeadmConfig'],
	run: facts => findOpenKubelets(facts, judgeKubeletAnonymous),
});
