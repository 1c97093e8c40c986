import { logCheck } from '../log-check.ts';

/** Members that were bootstrapped separately, or that reuse the address of a former member, cannot join each other. */
export default logCheck({
	id: 'log/clusters-mixed',
	title: 'Cluster ID or member ID mismatch between members',
	remedy:
		'Compare --initial-cluster, --initial-cluster-token and the peer URLs. One member uses an address or a data directory of another.',
	severity: 'error',
});
