import { logCheck } from '../log-check.ts';

/** Every start with this flag removes the other members and discards uncommitted entries. */
export default logCheck({
	id: 'log/forced-new-cluster',
	title: 'etcd was started with --force-new-cluster',
	remedy:
		'Remove --force-new-cluster from the flags immediately, then add the other members with empty data directories.',
	severity: 'warning',
});
