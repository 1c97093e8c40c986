import { logCheck } from '../log-check.ts';

/** History that is not compacted is kept and counts toward the quota. */
export default logCheck({
	id: 'log/compaction-failing',
	title: 'Compaction failed',
	remedy:
		'Check the error in the log line and the disk. Without compaction, the database grows until it reaches its quota.',
	severity: 'warning',
});
