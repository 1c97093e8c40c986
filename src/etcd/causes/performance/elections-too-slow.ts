import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { windowWords } from '../../analysis/counters.ts';
import { timeSpentOn, walFsync } from '../../analysis/latency.ts';
import { candidatesOf, hears } from '../../analysis/links.ts';
import { findingsAbout, nameOf } from '../../analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { hasPaused } from '../../analysis/pauses.ts';
import { delaySymptoms, outageSymptoms } from '../../analysis/symptoms.ts';
import { stepMember } from '../../analysis/votes.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import { quorumOf } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { checkNetwork } from '../../steps/slowness-steps.ts';

/** An election needs a sync on the candidate and one on a voter. Two of these are half of the default election timeout. */
const slowSyncMs = 250;

/** No member becomes the leader, because the votes do not arrive within the election timeout. */
export default cause({
	id: 'etcd/elections-too-slow',
	title: 'Network is too slow for an election',
	needs: ['statuses', 'memberLists', 'metrics'],
	uses: ['pauses'],
	explains: [...new Set([...outageSymptoms, ...delaySymptoms])].filter(id => id !== 'etcd/member-unreachable'),
	*find(facts, findings) {
		const candidates = candidatesOf(facts);
		const lists = answersOf(ofCluster(facts.memberLists, facts.statuses));
		// A member counts the votes by its own list, with the members that are left from a restore.
		const sizes = lists.map(({ answer }) => answer.members.filter(({ isLearner }) => !isLearner).length);
		const needed = quorumOf(Math.max(2, ...sizes));
		const connected = candidates.filter(own => {
			const peers = candidates.filter(other => hears(own, other, facts.metrics) && hears(other, own, facts.metrics));
			return 1 + peers.length >= needed;
		});
		const metrics = answersOf(facts.metrics).filter(({ endpoint }) =>
			candidates.some(each => each.endpoint === endpoint),
		);
		const isHostSlow = metrics.some(each => timeSpentOn(each, walFsync).meanMs >= slowSyncMs || hasPaused(each, facts));
		if (lists.length === 0 || connected.length < needed || isHostSlow) {
			return;
		}
		const names = namesOf(connected.map(nameOf));
		const roundTrip = findings.find(({ check }) => check === 'etcd/slow-peer-round-trip');
		yield {
			because: t('the network between {0} is too slow for an election, or loses too many packets', names),
			evidence: [
				t(
					'{0} receive messages from each other and do not wait for their disks, but elected no lasting leader {1}. Votes must arrive within --election-timeout.',
					names,
					windowWords(metrics[0]?.answer.windowMs ?? 0),
				),
				...(roundTrip ? [roundTrip.message] : []),
			],
			action: [{ ...checkNetwork(connected), members: connected.map(stepMember), effect: 'restores' }],
			reliesOn: { oneLife: connected, oneCluster: connected },
			impact: 'outage',
			anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval']),
			explains: findingsAbout(findings, connected),
		};
	},
});
