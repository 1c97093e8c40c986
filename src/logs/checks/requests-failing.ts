import { logCheck } from '../log-check.ts';

/** Retries of such requests never succeed. */
export default logCheck({
	id: 'log/requests-failing',
	title: 'Invalid requests were rejected',
	remedy:
		'Check the client that sends them. Use smaller values and fewer operations per transaction, and restart lists after a compaction.',
	severity: 'warning',
});
