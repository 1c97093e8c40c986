import { logCheck } from '../log-check.ts';

/** The client cannot use etcd. If it is a peer, the cluster is missing a member. */
export default logCheck({
	id: 'log/tls-refused',
	title: 'TLS connections were rejected',
	remedy:
		'Check the error in the log line: an expired certificate, a different CA or plain HTTP. EOF alone is usually the health check of a load balancer.',
	severity: 'warning',
});
