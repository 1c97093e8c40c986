import { logCheck } from '../log-check.ts';

/** Without a quota, the database grows until the disk is full. Above 8 GiB, startup and snapshots are slow. */
export default logCheck({
	id: 'log/quota-doubtful',
	title: 'Space quota is disabled or above the maximum',
	remedy:
		'Set --quota-backend-bytes on every member to 8589934592 (8 GiB) or less. Restart one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
});
