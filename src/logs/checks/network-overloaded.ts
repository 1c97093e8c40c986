import { logCheck } from '../log-check.ts';

/** Dropped messages are resent, but late heartbeats cause elections. */
export default logCheck({
	id: 'log/network-overloaded',
	title: 'Raft messages were dropped',
	remedy: 'Check the bandwidth between the members, and look for a member that receives messages too slowly.',
	severity: 'warning',
});
