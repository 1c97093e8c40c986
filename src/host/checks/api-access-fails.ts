import { hostCheck } from '../analysis/fault.ts';
import { reportOngoingErrors } from '../analysis/logged-faults.ts';
import { findStandaloneKubelet } from '../analysis/standalone-kubelet.ts';

/** The kubelet and the controllers pass their own health checks without the API server. Only their logs show that they can do nothing. */
export default hostCheck({
	id: 'host/api-access-fails',
	title: 'No access to the API server',
	remedy: 'Check its kubeconfig, and the certificate of the API server.',
	severity: 'error',
	layer: 'api-server',
	reads: ['logs'],
	faults: machine => [...reportOngoingErrors(machine, 'access'), ...findStandaloneKubelet(machine)],
});
