import { t } from '../../base/localize.ts';
import { judgeKubeletAuthorization } from '../../config/analysis/open-access.ts';
import { requireKubeletAuthorization } from '../../procedures/access-remedies.ts';
import { hostCheck } from '../analysis/fault.ts';
import { findOpenKubelet } from '../analysis/kubelet-access.ts';

/** The API of the kubelet runs commands in any pod of its node. AlwaysAllow is the default of a kubelet that has no configuration file. */
export default hostCheck({
	id: 'host/kubelet-authorization-off',
	title: 'Kubelet authorizes every request',
	remedy: requireKubeletAuthorization,
	severity: 'error',
	layer: 'kubelet',
	reads: ['processes', 'files'],
	faults: machine =>
		findOpenKubelet(machine, judgeKubeletAuthorization).map(fault =>
			fault.severity === 'error'
				? { ...fault, effect: t('Pods are not protected'), explains: ['kubernetes/kubelet-authorization-off'] }
				: fault,
		),
});
