import { logCheck } from '../log-check.ts';

/** During an election, writes wait and requests in progress fail. */
export default logCheck({
	id: 'log/leader-changes',
	title: 'Leader changed',
	remedy: 'Check disk latency, CPU and network of the former leader shortly before each change.',
	severity: 'warning',
});
