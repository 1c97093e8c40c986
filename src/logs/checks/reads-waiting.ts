import { logCheck } from '../log-check.ts';

/** A linearizable read asks the leader for the commit index; without a response the client times out. */
export default logCheck({
	id: 'log/reads-waiting',
	title: 'Linearizable reads waited for the leader',
	remedy: 'Check the network to the leader and the load on the leader at these times.',
	severity: 'warning',
});
