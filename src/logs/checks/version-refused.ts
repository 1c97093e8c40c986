import { logCheck } from '../log-check.ts';

/** An older etcd can misinterpret data that a newer one wrote. */
export default logCheck({
	id: 'log/version-refused',
	title: 'etcd rejected the data version or a downgrade',
	remedy: 'Start the etcd version that wrote the data.',
	severity: 'error',
});
