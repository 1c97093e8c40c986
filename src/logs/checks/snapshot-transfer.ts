import { logCheck } from '../log-check.ts';

/** A member that is too far behind receives the whole database; until then it does not participate in the cluster. */
export default logCheck({
	id: 'log/snapshot-transfer',
	title: 'Snapshot transfer between members was slow or failed',
	remedy:
		'Check the network between the members and their disks. A member that cannot receive a snapshot cannot catch up.',
	severity: 'warning',
});
