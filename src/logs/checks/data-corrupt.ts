import { logCheck } from '../log-check.ts';

/** Members return different data for the same request. */
export default logCheck({
	id: 'log/data-corrupt',
	title: 'Members have different data',
	remedy:
		'Stop writes if possible. Compare the members at one revision with `quorum diagnose --deep`. Save a snapshot of each side with `quorum snapshot save --member NAME`: the majority may be the side that lost data. Then run `quorum member replace NAME` for the members with the wrong data, one at a time. Do not disarm the alarm first.',
	severity: 'error',
});
