import { logCheck } from '../log-check.ts';

/** Every start with this flag removes the other members and discards uncommitted entries. */
export default logCheck({
	id: 'log/forced-new-cluster',
	title: 'etcd was started with --force-new-cluster',
	remedy:
		'Remove --force-new-cluster from the flags now, and keep the data directories of all members. If the other members still have quorum, stop this one: it is a second cluster. If this was a recovery, add them with `quorum member add NAME PEER-URL`.',
	severity: 'warning',
});
