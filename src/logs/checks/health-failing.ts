import { logCheck } from '../log-check.ts';

/** Probes and load balancers remove a member while its health check fails. */
export default logCheck({
	id: 'log/health-failing',
	title: 'Health checks failed',
	remedy: 'Check the other log lines from the same time. The kubelet restarts a member whose health check fails.',
	severity: 'warning',
});
