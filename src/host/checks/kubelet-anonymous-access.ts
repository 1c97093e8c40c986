import { judgeKubeletAnonymous } from '../../config/analysis/open-access.ts';
import { requireKubeletLogin } from '../../procedures/access-remedies.ts';
import { hostCheck } from '../analysis/fault.ts';
import { findOpenKubelet } from '../analysis/kubelet-access.ts';

/** With anonymous access, one wrong role binding opens the node to its network. The read-only port checks no client at all. */
export default hostCheck({
	id: 'host/kubelet-anonymous-access',
	title: 'Kubelet accepts anonymous requests',
	remedy: requireKubeletLogin,
	severity: 'warning',
	layer: 'kubelet',
	reads: ['processes', 'files'],
	faults: machine => findOpenKubelet(machine, judgeKubeletAnonymous),
});
