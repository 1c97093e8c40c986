import { logCheck } from '../log-check.ts';

/** The other members reject a removed member permanently. */
export default logCheck({
	id: 'log/removed-member-running',
	title: 'Removed member is still running',
	remedy: 'Stop the member. Empty its data directory before it joins as a new member.',
	severity: 'error',
});
