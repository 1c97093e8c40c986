import { logCheck } from '../log-check.ts';

/** The cluster tolerates fewer failures while a member is not reachable. */
export default logCheck({
	id: 'log/peer-lost',
	title: 'Connection between members was lost',
	remedy:
		'Check the error in the log line: a member that is down, a firewall or a certificate. Then check the network.',
	severity: 'warning',
});
