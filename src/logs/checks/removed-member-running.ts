import { logCheck } from '../log-check.ts';

/** The other members reject a removed member permanently. */
export default logCheck({
	id: 'log/removed-member-running',
	title: 'Removed member is still running',
	remedy:
		'Stop it, and keep its data: if another member was started with --force-new-cluster, only this one may have all of it. Compare with a snapshot of the cluster: `quorum inspect PATH diff OTHER`. To use it again, move its data directory aside, and run `quorum member add NAME PEER-URL`.',
	severity: 'error',
});
