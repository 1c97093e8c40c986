import { logCheck } from '../log-check.ts';

/** etcd 3.6 does not start while v2 keys exist. */
export default logCheck({
	id: 'log/v2-content',
	title: 'etcd v2 data blocks the upgrade',
	remedy:
		'Migrate or delete the v2 data with etcd 3.5 or older. Export the keys first: a snapshot does not contain v2 data.',
	severity: 'error',
});
