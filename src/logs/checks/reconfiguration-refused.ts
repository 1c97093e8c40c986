import { logCheck } from '../log-check.ts';

/** The change would leave the cluster without a quorum. */
export default logCheck({
	id: 'log/reconfiguration-refused',
	title: 'Membership change was rejected',
	remedy:
		'Start the members that are down, then try again. For a member that is lost, run `quorum member replace NAME` before you add others.',
	severity: 'warning',
});
