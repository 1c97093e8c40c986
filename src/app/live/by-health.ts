import type { Report } from '../../engine/diagnose.ts';
import type { Vote } from '../../model/action.ts';
import type { ClusterState } from '../../model/cause.ts';
import type { Facts, From, Health, Reply } from '../../model/facts.ts';
import { sameUrl, type MemberSummary } from '../../model/members.ts';
import { answersOf, isAnswered, isOmitted, failedReplies } from '../../model/reply.ts';

/** What a diagnosis saw. */
export interface Diagnosed {
	readonly report: Report;
	readonly facts: Partial<Facts>;
	/** Whether a poll has seen since then that its leader was lost. */
	readonly hasLostLeader: boolean;
}

/**
 * A poll without a client certificate has only the health pages of the members. If they contradict the diagnosis, returns
 * the poll with the members and the state that they show. Otherwise, the poll says nothing about the members.
 */
export function byHealth(poll: Report, { health = [] }: Partial<Facts>, diagnosed: Diagnosed): Report {
	const { report: diagnosis, facts } = diagnosed;
	if (poll.members.length > 0 || health.length === 0 || diagnosis.members.length === 0) {
		return poll;
	}
	// The page has its own port: it does not show that a member serves clients again if it worked all along.
	const failsClients = (member: MemberSummary) =>
		failedReplies(facts.statuses ?? []).some(reply => isOf(reply, member) && reply.silence.stage === 'tls') ||
		(member.asked && !member.reachable && answersOf(facts.health ?? []).some(reply => isOf(reply, member)));
	const failing = diagnosis.members.filter(failsClients);
	const seen = diagnosis.members.map(member =>
		failing.includes(member)
			? member
			: summaryOf(
					member,
					health.find(reply => isOf(reply, member)),
				),
	);
	const leader = seen.find(({ role }) => role === 'leader');
	const hasLeader = !diagnosed.hasLostLeader && leader?.reachable === true && !leader.isLeaderless;
	const members = seen.map((each): MemberSummary =>
		hasLeader || each.role === 'learner' ? each : { ...each, role: 'unknown' },
	);
	const voters = members.filter(({ role }) => role !== 'learner');
	const pages = health.filter(reply => voters.some(member => member.reachable && isOf(reply, member)));
	const state = stateByHealth(pages, voters.length, voters.filter(({ asked }) => !asked).length);
	// A page with an alarm does not say whether the member serves reads.
	const undecided = answersOf(pages).filter(({ answer }) => hasAlarm(answer)).length;
	const isSame =
		!diagnosed.hasLostLeader &&
		members.every(({ reachable }, index) => reachable === diagnosis.members[index]?.reachable) &&
		diagnosis.state !== undefined &&
		state.healthy <= diagnosis.state.healthy &&
		state.healthy + undecided >= diagnosis.state.healthy &&
		(state.writes === 'fail') === (diagnosis.state.writes === 'fail');
	const verdicts = poll.verdicts.filter(
		({ check, verdict }) => check !== 'etcd/member-unreachable' || verdict.kind === 'failed' || failing.length === 0,
	);
	const votes = (diagnosis.votes ?? []).map(vote => voteOf(vote, members));
	return isSame ? { ...poll, verdicts } : { ...poll, verdicts, members, state, votes };
}

function isOf({ endpoint, memberName }: From, member: MemberSummary): boolean {
	return sameUrl(endpoint, member.endpoint) || memberName === member.name;
}

function voteOf(vote: Vote, members: readonly MemberSummary[]): Vote {
	const member = members.find(({ id }) => id === vote.id);
	if (!member?.asked) {
		return { ...vote, state: 'unknown' };
	}
	return { ...vote, state: member.reachable && !member.isLeaderless ? 'votes' : 'down' };
}

export function stateByHealth(health: Facts['health'], members: number, notQueried: number): ClusterState {
	const pages = answersOf(health).map(({ answer }) => answer);
	const healthy = pages.filter(page => page.health?.ok).length;
	return {
		// The health page reads a key with quorum, unless it finds an alarm first.
		reads: healthy > 0 ? 'work' : 'unknown',
		writes: pages.some(hasAlarm) ? 'fail' : 'unknown',
		windowMs: 0,
		members,
		healthy: Math.min(healthy, members),
		...(notQueried > 0 && { notQueried }),
	};
}

function summaryOf({ id, name, endpoint, role }: MemberSummary, reply: Reply<Health> | undefined): MemberSummary {
	const page = reply && isAnswered(reply) ? reply.answer : undefined;
	return {
		id,
		name,
		endpoint,
		role: page || role === 'learner' ? role : 'unknown',
		asked: reply !== undefined && !isOmitted(reply),
		reachable: page !== undefined,
		...(/no leader/i.test(page?.health?.reason ?? '') && { isLeaderless: true }),
	};
}

function hasAlarm({ health }: Health): boolean {
	return /alarm/i.test(health?.reason ?? '');
}
