import { logCheck } from '../log-check.ts';

/** Without free file descriptors, etcd cannot accept connections or open its files. */
export default logCheck({
	id: 'log/file-descriptors',
	title: 'File descriptor limit is too low or almost reached',
	remedy: 'Raise LimitNOFILE of the systemd service or the limit of the container.',
	severity: 'warning',
});
