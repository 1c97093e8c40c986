import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { cause } from '../../../engine/cause.ts';
import { settledMs } from '../../../model/history.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { historyFacts, readHistories } from '../../../etcd/analysis/history/member-history.ts';
import { nameOf } from '../../../etcd/analysis/names.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';

/** Tools wait up to about this long between two members. Quorum default. */
const maxPauseMs = 120_000;

/**
 * One member stopped during the diagnosis, shortly after another one had restarted and returned, and the others have a
 * quorum. If it is still down in the next diagnosis, that one reports it as not running.
 */
export default cause({
	id: 'etcd/rolling-restart',
	title: 'Members are restarting one after another',
	needs: ['presence'],
	uses: historyFacts,
	explains: outageSymptoms,
	*find(facts, findings) {
		const histories = readHistories(facts);
		const [away, ...more] = histories.filter(({ now }) => now !== 'working');
		const isHarmed = findings.some(({ check }) => ['etcd/quorum-lost', 'etcd/member-crash-loop'].includes(check));
		if (!away || more.length > 0 || isHarmed || away.endsSeen !== 1) {
			return;
		}
		const { member, stoppedAt = -Infinity, at } = away;
		const before = histories.filter(
			({ now, ends, lastStart = Infinity }) =>
				now === 'working' && ends > 0 && lastStart < stoppedAt && stoppedAt - lastStart < maxPauseMs,
		);
		if (before.length > 0 && at - stoppedAt < settledMs) {
			const name = nameOf(member);
			const text = t(
				'Wait until {0} is back, and stop no other member meanwhile. If that takes more than a minute, or if no restart is planned, diagnose again.',
				name,
			);
			yield {
				because: t('{0} has just stopped, as in a rolling restart', name),
				evidence: [
					t('Restarted just before, and already back: {0}.', namesOf(before.map(each => nameOf(each.member)))),
				],
				action: [{ kind: 'wait', text, members: [stepMember(member)] }],
				impact: 'redundancy',
				anchor: etcdFlagAnchor(['data-dir'], member),
			};
		}
	},
});
