import { logCheck } from '../log-check.ts';

/** Any client that reaches an unprotected client port can read and change all data, including Kubernetes Secrets. */
export default logCheck({
	id: 'log/exposed',
	title: 'etcd traffic or data directory is not protected',
	remedy: 'Use TLS with client certificates.',
	severity: 'warning',
});
