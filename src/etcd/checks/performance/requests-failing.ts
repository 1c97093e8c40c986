import { check } from '../../../engine/check.ts';
import { increaseOf, lacksLeader, watchOf, type Watch } from '../../analysis/counters.ts';
import { isLearner, isOfServer } from '../../analysis/failed-requests.ts';
import { judgeFailures } from '../../analysis/failure-findings.ts';
import { historyFacts, readHistories } from '../../analysis/history/member-history.ts';
import { answersOf, labelOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Clients retry failed requests, so a cluster can seem healthy although requests are failing. */
export default check({
	id: 'etcd/requests-failing',
	title: 'Requests to a member are failing',
	remedy:
		'Check the gRPC code: Unavailable means a lost leader, DeadlineExceeded a slow disk or network, ResourceExhausted a full quota or overload.',
	severity: 'warning',
	symptomOf: ['outage', 'waiting', 'load'],
	needs: ['metrics'],
	uses: historyFacts,
	params: {
		warnPercent: {
			default: 1,
			unit: 'percent',
			description: 'Share of failed requests in the window that causes a warning',
			source: 'etcd mixin alert etcdHighNumberOfFailedGRPCRequests, which uses 10 minutes',
		},
		errorPercent: {
			default: 5,
			unit: 'percent',
			description: 'Share of failed requests in the window that causes an error',
			source: 'etcd mixin alert etcdHighNumberOfFailedGRPCRequests, which uses 5 minutes',
		},
	},
	*run(facts, limits) {
		const watches = answersOf(facts.metrics).flatMap(each => watchOf(each) ?? []);
		for (const { reply } of watches.filter(isExcused)) {
			yield { notApplicable: t('{0} is a learner or has no leader, so it must reject requests.', labelOf(reply)) };
		}
		// While members were down, the others could lack a leader. That has ended with their return.
		const isBack = readHistories(facts).some(({ state, wasDown }) => state === 'back' && wasDown);
		const isOver = isBack && watches.some(watch => increaseOf(watch, 'etcd_server_leader_changes_seen_total') > 0);
		const judged = isOver ? { ...limits, errorPercent: Infinity } : limits;
		yield* judgeFailures(facts, judged, failure => isOfServer(failure) && !isExcused(failure.watch));
	},
});

/** A learner must reject most requests, and so must a member without a leader. Other checks report both. */
function isExcused(watch: Watch): boolean {
	return isLearner(watch) || lacksLeader(watch);
}
