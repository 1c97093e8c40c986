import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { ofCluster } from '../../../etcd/analysis/cluster.ts';
import { sampleValue, watchOf, windowWords } from '../../../etcd/analysis/counters.ts';
import { timeSpentOn, walFsync } from '../../../etcd/analysis/latency.ts';
import { findLinks, isBetween, linkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { hasPaused } from '../../../etcd/analysis/pauses.ts';
import { delaySymptoms, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import type { Facts, Status } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { answersOf, type Answered } from '../../../model/reply.ts';
import { checkNetwork } from '../../../etcd/steps/slowness-steps.ts';

/** An election needs a sync on the candidate and one on a voter. Two of these are half of the default election timeout. */
const slowSyncMs = 250;

/** No member becomes the leader, because the votes do not arrive within the election timeout. */
export default cause({
	id: 'etcd/elections-too-slow',
	title: 'Network is too slow for an election',
	needs: ['statuses', 'memberLists', 'metrics'],
	uses: linkFacts,
	explains: [...new Set([...outageSymptoms, ...delaySymptoms])].filter(id => id !== 'etcd/member-unreachable'),
	*find(facts, findings) {
		const candidates = candidatesOf(facts);
		const lists = answersOf(ofCluster(facts.memberLists, facts.statuses));
		// A member counts the votes by its own list, with the members that are left from a restore.
		const sizes = lists.map(({ answer }) => answer.members.filter(({ isLearner }) => !isLearner).length);
		const needed = quorumOf(Math.max(2, ...sizes));
		const used = findLinks(facts).links.filter(({ hasArrived }) => hasArrived);
		const connected = candidates.filter(({ answer: own }) => {
			const peers = candidates.filter(
				({ answer }) => used.filter(link => isBetween(link, own.memberId, answer.memberId)).length === 2,
			);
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
			action: [{ ...checkNetwork(connected, facts), members: connected.map(stepMember), effect: 'restores' }],
			reliesOn: { oneLife: connected, oneCluster: connected },
			impact: 'outage',
			anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval']),
			explains: findingsAbout(findings, connected),
		};
	},
});

/** Three times the default election timeout. */
const severalElectionsSeconds = 3;

/** The voters that respond, if none of them had a leader at either end of a window that is long enough for several elections. */
function candidatesOf({ statuses, metrics = [] }: Pick<Facts, 'statuses'> & Partial<Facts>): Answered<Status>[] {
	const voters = answersOf(ofCluster(statuses, statuses)).filter(({ answer }) => !answer.isLearner);
	// Over a slow network, heartbeats still arrive after their leader has stepped down.
	const hasSteppedDown = (id: string): boolean =>
		voters.some(({ answer }) => answer.memberId === id && answer.leaderId === '0');
	const isCandidate = ({ endpoint, answer }: Answered<Status>): boolean => {
		const reply = answersOf(metrics).find(each => each.endpoint === endpoint);
		const watch = reply && watchOf(reply);
		return (
			watch !== undefined &&
			watch.seconds >= severalElectionsSeconds &&
			sampleValue(watch.second, 'etcd_server_has_leader') === 0 &&
			(sampleValue(watch.first, 'etcd_server_has_leader') === 0 || hasSteppedDown(answer.leaderId))
		);
	};
	const byId = new Map(voters.map(voter => [voter.answer.memberId, voter]));
	return voters.every(isCandidate) ? [...byId.values()] : [];
}
