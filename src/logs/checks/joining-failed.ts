import { logCheck } from '../log-check.ts';

/** A member that cannot fetch the member list from another member does not start. */
export default logCheck({
	id: 'log/joining-failed',
	title: 'New member could not reach the existing members',
	remedy: 'Check the peer URLs, the firewall and the certificates between the new member and its peers.',
	severity: 'error',
});
