import { logCheck } from '../log-check.ts';

/** A member stops if it cannot open its database or read a page of it. */
export default logCheck({
	id: 'log/database-failing',
	title: 'Database could not be opened or defragmented',
	remedy:
		'Make sure that no other etcd process uses the data directory. If none does, check the disk, and run `quorum member replace NAME`.',
	severity: 'error',
});
