import { hasPeer, increaseOf, listsPeers, sampleValue, watchOf } from './counters.ts';
import { alarmIn } from './alarms.ts';
import { currentMembers, withoutStrangers } from './cluster.ts';
import { readHistories } from './history/member-history.ts';
import { findLinks } from './links/find-links.ts';
import { countToleratedFailures } from './links/groups.ts';
import { listedAs } from './votes.ts';
import { isCutOffFromMajority, isDown, isOutOfReach, unlistedIn, votersOf, type Voter } from './quorum.ts';
import { isOverQuota, sizesOf } from './space.ts';
import type { ClusterState } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import { findHealthReply, isSameMember, reportsAlarm } from '../../model/health-pages.ts';
import { answersOf, failedReplies, isOmitted, type FailedReply } from '../../model/reply.ts';
import { findSeparateClusters } from '../../model/separate-clusters.ts';
import { isPolled } from '../../model/series.ts';
import { quorumOf } from '../../model/members.ts';

type StateFacts = Pick<Facts, 'statuses' | 'memberLists' | 'linearizableReads'> & Partial<Facts>;

/** What works now. Nothing is written: writes work if the revision grows, and fail without quorum, with an alarm or above a quota. */
export function stateOf(facts: Partial<Facts>): ClusterState | undefined {
	const { statuses, memberLists, linearizableReads } = facts;
	return statuses && memberLists && linearizableReads && statuses.length > 0
		? stateOfKnown({ ...facts, statuses, memberLists, linearizableReads })
		: readHealthPages(facts);
}

/** Without a client certificate. If all pages are well and the voters are not known, the API server says more. */
function readHealthPages(facts: Partial<Facts>): ClusterState | undefined {
	const { statuses = [], memberLists = [], health = [] } = facts;
	const voters = votersOf({ statuses, memberLists }).map(({ member }) => listedAs(member));
	const replies = voters.length > 0 ? voters.map(voter => findHealthReply(facts, voter)) : health;
	const asked = replies.flatMap(reply => (reply && !isOmitted(reply) ? reply : []));
	// A page has its own port, and does not show that its member serves clients.
	const failing = failedReplies(statuses).filter(reply => !isOmitted(reply));
	const pages = answersOf(asked).filter(reply => !failing.some(status => isSameMember(status, reply)));
	const hasAlarm = pages.some(({ answer }) => reportsAlarm(answer));
	const isTelling = hasAlarm || asked.some(isDown) || (voters.length > 0 && isPolled(facts));
	if (health.length === 0 || !isTelling) {
		return undefined;
	}
	const healthy = pages.filter(({ answer }) => answer.health?.ok).length;
	const notQueried = replies.length - asked.length;
	const isAtLimit = healthy === quorumOf(replies.length) && asked.filter(isDown).length === replies.length - healthy;
	return {
		// The page reads a key with quorum.
		reads: healthy > 0 ? 'work' : 'unknown',
		writes: hasAlarm ? 'fail' : 'unknown',
		windowMs: 0,
		members: replies.length,
		healthy,
		...(notQueried > 0 && { notQueried }),
		...(isAtLimit && { tolerates: 0 }),
	};
}

function stateOfKnown(facts: StateFacts): ClusterState {
	const voters = votersOf(facts);
	// A member that has just crashed again responds only by chance.
	const crashing = readHistories(facts).filter(({ state, endsSeen = 0 }) => state === 'crash-loop' && endsSeen > 0);
	const healthyIds = voters
		.filter(voter => isHealthy(voter, facts) && crashing.every(({ member }) => member.memberId !== voter.member.id))
		.map(({ member }) => member.id);
	const healthy = healthyIds.length;
	const notQueried = voters.filter(({ state }) => state === 'not-asked').length;
	const isSure = voters.length > 0 && voters.every(voter => isKnown(voter, facts));
	const reads = readsOf(facts, voters);
	return {
		reads,
		...writesOf(facts, reads),
		members: voters.length,
		healthy,
		...(notQueried > 0 && { notQueried }),
		...(isSure && { tolerates: countToleratedFailures(healthyIds, quorumOf(voters.length), findLinks(facts)) }),
	};
}

/** An unreachable member is known to be down if no peer has a connection to it. */
function isKnown({ member, state }: Voter, { metrics = [] }: StateFacts): boolean {
	const peers = answersOf(metrics).filter(({ memberId, answer }) => memberId !== member.id && listsPeers(answer.first));
	return (
		!['silent', 'not-asked'].includes(state) ||
		(peers.length > 0 && peers.every(({ answer }) => !hasPeer(answer.second ?? answer.first, member.id)))
	);
}

function isHealthy({ member, state }: Voter, { linearizableReads }: StateFacts): boolean {
	const own = linearizableReads.filter(reply => reply.memberId === member.id);
	return state === 'answered' && (own.length === 0 || answersOf(own).length > 0);
}

/** A denied read does not show whether reads work, nor does a single endpoint if the other members may have quorum. */
function readsOf(facts: StateFacts, voters: readonly Voter[]): ClusterState['reads'] {
	const { linearizableReads, statuses, hosts = [] } = facts;
	const reads = withoutStrangers(linearizableReads, facts);
	if (answersOf(reads).length > 0) {
		return mayBeSplit(facts) ? 'unknown' : 'work';
	}
	const silent = failedReplies(reads);
	const notQueried = voters.filter(({ state }) => state === 'not-asked').length;
	if (voters.length === 0 ? silent.length === 1 : notQueried >= quorumOf(voters.length)) {
		return 'unknown';
	}
	// If no host responded at all, the fault can be between this machine and the cluster.
	if (answersOf(statuses).length === 0 && silent.every(isOutOfReach)) {
		return 'unknown';
	}
	if (isCutOffFromMajority(silent, voters, hosts)) {
		return 'unknown';
	}
	// A member that was not queried may serve reads.
	const isFailure = (reply: FailedReply) =>
		reply.silence.cause === undefined && (isDown(reply) || reply.silence.stage === 'etcd');
	return silent.length > 0 && silent.every(isFailure) ? 'fail' : 'unknown';
}

/** A member that lists only itself always serves reads. Beside other endpoints, that says nothing about the cluster that they mean. */
function mayBeSplit(facts: StateFacts): boolean {
	return currentMembers(facts).length === 1 && (unlistedIn(facts).length > 0 || findSeparateClusters(facts).length > 0);
}

function writesOf(facts: StateFacts, reads: ClusterState['reads']): Pick<ClusterState, 'writes' | 'windowMs'> {
	const { statuses, alarms = [], metrics = [] } = facts;
	const watches = answersOf(withoutStrangers(metrics, facts)).flatMap(reply => watchOf(reply) ?? []);
	// The windows of a watched cluster differ a little, which must not change its first line each time.
	const lengths = watches.map(({ seconds }) => (isPolled(facts) && seconds > 1 ? Math.floor(seconds) : seconds));
	const windowMs = Math.max(0, ...lengths) * 1000;
	const fromStatuses = answersOf(withoutStrangers(statuses, facts)).flatMap(({ answer }) =>
		answer.errors.flatMap(alarmIn),
	);
	const raised = [...fromStatuses, ...answersOf(withoutStrangers(alarms, facts)).flatMap(({ answer }) => answer)];
	// etcd raises the alarm only at the next write. A quota that the user has given can be wrong.
	const isFull =
		sizesOf({ statuses: withoutStrangers(statuses, facts), metrics }).some(isOverQuota) &&
		watches.every(watch => increaseOf(watch, 'etcd_mvcc_put_total') === 0);
	if (reads === 'fail' || raised.length > 0 || isFull) {
		return { writes: 'fail', windowMs };
	}
	const grown = watches.flatMap(({ first, second }) => {
		const [before, after] = [first, second].map(samples =>
			sampleValue(samples, 'etcd_debugging_mvcc_current_revision'),
		);
		return before === undefined || after === undefined ? [] : [after - before];
	});
	return { writes: grown.length === 0 ? 'unknown' : Math.max(...grown) > 0 ? 'work' : 'none', windowMs };
}
