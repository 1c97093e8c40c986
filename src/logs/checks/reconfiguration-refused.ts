import { logCheck } from '../log-check.ts';

/** The change would leave the cluster without a quorum. */
export default logCheck({
	id: 'log/reconfiguration-refused',
	title: 'Membership change was rejected',
	remedy: 'Start the members that are down, then try again. Remove failed members before you add new ones.',
	severity: 'warning',
});
