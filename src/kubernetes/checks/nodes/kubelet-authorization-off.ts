import { judgeKubeletAuthorization } from '../../../config/analysis/open-access.ts';
import { check } from '../../../engine/check.ts';
import { requireKubeletAuthorization } from '../../../procedures/access-remedies.ts';
import { findOpenKubelets } from '../../analysis/open-kubelets.ts';

/** The API of the kubelet runs commands in any pod of its node. Quorum reads up to 24 kubelets, and the ConfigMap of kubeadm. */
export default check({
	id: 'kubernetes/kubelet-authorization-off',
	title: 'Kubelet authorizes every request',
	remedy: requireKubeletAuthorization,
	severity: 'error',
	needs: ['nodes'],
	uses: ['kubeletAccess', 'kubeadmConfig'],
	run: facts => findOpenKubelets(facts, judgeKubeletAuthorization),
});
