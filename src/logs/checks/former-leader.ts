import { logCheck } from '../log-check.ts';

/** A member that was paused may still act as leader; it must not revoke leases. */
export default logCheck({
	id: 'log/former-leader',
	title: 'Former leader still tried to manage leases',
	remedy:
		'No action is required: newer etcd versions detect this in time. Many such lines mean that the member stalls from time to time.',
	severity: 'info',
});
