import { logCheck } from '../log-check.ts';

/** The data directory was lost or replaced, so the member no longer has entries that it acknowledged. */
export default logCheck({
	id: 'log/raft-broken',
	title: 'Raft state of a member is inconsistent',
	remedy:
		'Do not restart the member with these files, and keep them. If the other members have quorum, run `quorum member replace NAME`. Otherwise, run `quorum recover assess --hosts hosts.json`.',
	severity: 'error',
});
