import { samplesOf } from '../../../etcd/analysis/counters.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { areAllVoters, estimateVoters } from '../../../etcd/analysis/whole-cluster.ts';
import { isDown } from '../../../etcd/analysis/quorum.ts';
import { cause } from '../../../engine/cause.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/**
 * A member reports a running defragmentation, and does not serve requests until it ends. If a majority is defragmented at
 * once, the whole cluster waits.
 */
export default cause({
	id: 'etcd/defragmentation',
	title: 'Defragmentation is running',
	needs: ['metrics', 'statuses'],
	uses: ['memberLists', 'peerConnections'],
	explains: [...outageSymptoms, 'etcd/defragmentation-running'],
	*find(facts, findings) {
		const { metrics, statuses } = facts;
		const busy = answersOf(metrics).filter(({ answer: { first, second = [] } }) =>
			[first, second].some(samples => samplesOf(samples, 'etcd_disk_defrag_inflight').some(({ value }) => value > 0)),
		);
		const [first] = busy;
		const isBlocked = statuses.some(reply => isDown(reply) && busy.some(({ endpoint }) => endpoint === reply.endpoint));
		// One member at a time is correct.
		if (!first || (!isBlocked && busy.length === 1)) {
			return;
		}
		const isAll = busy.length > 1 && areAllVoters(busy, facts);
		yield {
			because: isAll
				? t('all members are being defragmented')
				: busy.length === 1
					? t('{0} is being defragmented', nameOf(first))
					: t('{0} are being defragmented', namesOf(busy.map(nameOf))),
			evidence: [
				t('Requests wait until the defragmentation ends. No data is lost.'),
				...(busy.length > 1 ? [t('Next time, defragment one member at a time, the leader last.')] : []),
			],
			action: [{ kind: 'wait', text: t('Wait until it ends, and change nothing.') }],
			impact: !isBlocked ? 'load' : busy.length > estimateVoters(facts) / 2 ? 'outage' : 'redundancy',
			anchor: etcdFlagAnchor(['data-dir'], first),
			explains: findingsAbout(findings, busy),
		};
	},
});
