import { logCheck } from '../log-check.ts';

/** A request that takes longer than 100 ms to apply delays all later ones. */
export default logCheck({
	id: 'log/slow-requests',
	title: 'Requests were slow',
	remedy:
		'Check the key ranges in the log lines. Use pagination for large lists, and check whether disk or CPU was busy at these times.',
	severity: 'warning',
});
