import { logCheck } from '../log-check.ts';

/** An older etcd can misinterpret data that a newer one wrote. */
export default logCheck({
	id: 'log/version-refused',
	title: 'etcd rejected the data version or a downgrade',
	remedy:
		'Start the same version of etcd that wrote the data. To go back to an older minor version, run `etcdctl downgrade enable VERSION` first.',
	severity: 'error',
});
