import { logCheck } from '../log-check.ts';

/** The data directory was lost or replaced, so the member no longer has entries that it acknowledged. */
export default logCheck({
	id: 'log/raft-broken',
	title: 'Raft state of a member is inconsistent',
	remedy: 'Do not restart the member with these files. Replace the member, or recover from another member.',
	severity: 'error',
});
