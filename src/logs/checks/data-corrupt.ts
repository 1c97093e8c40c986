import { logCheck } from '../log-check.ts';

/** Members return different data for the same request. */
export default logCheck({
	id: 'log/data-corrupt',
	title: 'Members have different data',
	remedy:
		'Stop writes if possible. Find the members in the minority with `etcdctl endpoint hashkv` and replace them one at a time. Do not disarm the alarm first.',
	severity: 'error',
});
