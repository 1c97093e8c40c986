import { logCheck } from '../log-check.ts';

/** Normal while a control plane starts; afterwards, nodes become NotReady and nothing is scheduled. */
export default logCheck({
	id: 'log/api-server-unreachable',
	title: 'Component could not connect to the API server',
	remedy:
		'Check that kube-apiserver is running on the address in the log line: `crictl ps -a --name kube-apiserver`, then its log. Then check the load balancer.',
	severity: 'error',
});
