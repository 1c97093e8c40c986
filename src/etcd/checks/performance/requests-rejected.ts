import { isLearner, isOfServer, type Failure } from '../../analysis/failed-requests.ts';
import { judgeFailures } from '../../analysis/failure-findings.ts';
import { check } from '../../../engine/check.ts';

/** An application cannot work if etcd rejects its requests, although every member is healthy. */
export default check({
	id: 'etcd/requests-rejected',
	title: 'Member is rejecting client requests',
	remedy: 'Find the client whose log has this gRPC code, and correct its requests, credentials or permissions.',
	severity: 'warning',
	needs: ['metrics'],
	helps: ['authentication', 'anonymousReads'],
	params: {
		warnPercent: {
			default: 1,
			unit: 'percent',
			description: 'Share of rejected requests of one method in the window that causes a warning',
			source: 'Quorum default: as for etcd/requests-failing',
		},
		errorPercent: {
			default: 5,
			unit: 'percent',
			description: 'Share of rejected requests of one method in the window that causes an error',
			source: 'Quorum default: as for etcd/requests-failing',
		},
	},
	run: (facts, limits) => judgeFailures(facts, limits, isRejection),
});

/** Probes and clients that find a learner in the member list try it a few times, and then use a voter. */
function isRejection(failure: Failure): boolean {
	const { watch, method, count } = failure;
	return !isOfServer(failure) && (!isLearner(watch) || (['Put', 'Txn', 'Range'].includes(method) && count >= 20));
}
