import { logCheck } from '../log-check.ts';

/** Without a leader, writes and linearizable reads fail. */
export default logCheck({
	id: 'log/no-leader',
	title: 'Cluster had no leader',
	remedy:
		'Make sure that a majority of the members is running and that they can reach each other. Then check disk and network latency at these times.',
	severity: 'error',
});
