import { logCheck } from '../log-check.ts';

/** A member publishes its name with its first write, which fails without a quorum. */
export default logCheck({
	id: 'log/not-published',
	title: 'Member could not publish itself to the cluster',
	remedy: 'Start a majority of the members. The member then continues automatically.',
	severity: 'error',
});
