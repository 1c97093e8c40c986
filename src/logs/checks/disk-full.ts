import { logCheck } from '../log-check.ts';

/** etcd exits if it cannot write to its WAL. */
export default logCheck({
	id: 'log/disk-full',
	title: 'Disk is full',
	remedy:
		'Free disk space, or move the data directory to a larger disk, before you start etcd again. Do not delete files in the data directory.',
	severity: 'error',
});
