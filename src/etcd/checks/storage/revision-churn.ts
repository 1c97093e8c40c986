import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { toldTwice, watched, windowWords } from '../../analysis/counters.ts';
import { t } from '../../../base/localize.ts';

/** Every write keeps the old value until compaction, so many writes per second fill the database. */
export default check({
	id: 'etcd/revision-churn',
	title: 'Write rate is very high',
	remedy:
		'Find the source of the writes: events, leases, or a controller that updates the status of its objects in a loop.',
	// A healthy cluster can handle ten times as many, so the severity is info.
	severity: 'info',
	needs: ['metrics'],
	helps: ['statuses'],
	params: {
		perSecond: {
			default: 1000,
			unit: 'count',
			description: 'New revisions per second',
			source: 'Quorum default: a Kubernetes cluster with 1,000 nodes stays below this rate',
		},
	},
	*run({ metrics, statuses }, { perSecond }) {
		let most = { grown: 0, rate: 0, windowMs: 0 };
		for (const watch of yield* watched(ofCluster(metrics, statuses))) {
			const [before, after] = (yield* toldTwice(watch, 'etcd_debugging_mvcc_current_revision')) ?? [0, 0];
			const rate = (after - before) / watch.seconds;
			most = rate > most.rate ? { grown: after - before, rate, windowMs: watch.seconds * 1000 } : most;
		}
		if (most.rate > perSecond) {
			yield {
				message: t(
					'{0} {0|revision|revisions} {0|was|were} created {1}, which is {2} per second.',
					most.grown,
					windowWords(most.windowMs),
					Math.round(most.rate),
				),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['auto-compaction-retention', 'quota-backend-bytes']),
			};
		}
	},
});
