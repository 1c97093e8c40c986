import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { manual } from '../../model/action.ts';
import { currentGroups } from '../../logs/log-reasons.ts';
import { listOwnLinks, nameWriter } from '../../logs/peers/member-names.ts';
import { ruleNamed } from '../../logs/rules/lookup.ts';
import { findingsIn, joinLogs, symptoms } from '../../logs/log-findings.ts';
import { hasStopped } from '../components/stopped-members.ts';

/** The log of an etcd member shows that it has lost its peers and has no leader, but not why. */
export default manualCause({
	id: 'log/peers-lost',
	title: 'Member has lost its peers',
	needs: ['logs'],
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors'],
	isFallback: true,
	uses: ['statuses', 'memberLists', 'linearizableReads'],
	*find(facts, findings) {
		const { logs } = facts;
		for (const log of logs) {
			const own = findingsIn(log, findings);
			const [lost, leaderless] = ['log/peer-lost', 'log/no-leader'].map(id => own.find(({ check }) => check === id));
			const isCurrent = currentGroups(log).some(({ line }) => ruleNamed(line)?.topic === 'no-leader');
			if (lost && leaderless && isCurrent) {
				const because = t('{0} has lost its peers and has no leader', nameWriter(log, facts));
				yield {
					because,
					evidence: [leaderless.message],
					action: [
						manual(
							t(
								'Check whether etcd runs on the other hosts, and the end of their logs. Do not restore a snapshot yet.',
							),
						),
					],
					impact: stateOf(facts)?.reads === 'work' ? 'redundancy' : 'outage',
					breaks: [{ program: 'etcd' }],
					misses: logs.some(hasStopped) ? [{ program: 'etcd' }] : listOwnLinks(log),
					sameFault: joinLogs('alone', log, { because, evidence: [leaderless.message] }),
					span: { until: log.last },
					explains: own,
				};
			}
		}
	},
});
