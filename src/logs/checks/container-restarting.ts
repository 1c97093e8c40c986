import { logCheck } from '../log-check.ts';

/** The kubelet logs that the container exits, but not why; that is in the container's log. */
export default logCheck({
	id: 'log/container-restarting',
	title: 'Control plane container restarts repeatedly',
	remedy: 'Read the log of the last attempt: `crictl ps -a --name NAME`, then `crictl logs CONTAINER-ID`.',
	severity: 'error',
});
