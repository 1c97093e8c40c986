import { logCheck } from '../log-check.ts';

/** Leases and certificates depend on the local clock. */
export default logCheck({
	id: 'log/clock-drift',
	title: 'Clock difference between members is too high',
	remedy: 'Run a time synchronization service (NTP) on every node.',
	severity: 'warning',
});
