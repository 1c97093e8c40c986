import { logCheck } from '../log-check.ts';

/** Without etcd, the API server exits, and the control plane is down. */
export default logCheck({
	id: 'log/etcd-unreachable',
	title: 'Component could not connect to etcd',
	remedy:
		'Check that etcd is running on the endpoint in the log line, and read its log. Then check --etcd-servers, --etcd-cafile and the client certificate.',
	severity: 'error',
});
