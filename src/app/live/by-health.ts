import type { Report } from '../../engine/diagnose.ts';
import type { Vote } from '../../model/action.ts';
import type { ClusterState } from '../../model/cause.ts';
import type { Facts, Health, Reply } from '../../model/facts.ts';
import { sameUrl, type MemberSummary } from '../../model/members.ts';
import { answersOf, isAnswered, isOmitted } from '../../model/reply.ts';

/**
 * A poll without a client certificate has only the health pages of the members. If they contradict the members of the
 * diagnosis, returns the poll with the members and the state that they show, without roles. Otherwise, returns it as it is.
 */
export function byHealth(
	poll: Report,
	{ health = [] }: Partial<Facts>,
	diagnosis: Report,
	wasContradicted: boolean,
): Report {
	if (poll.members.length > 0 || health.length === 0 || diagnosis.members.length === 0) {
		return poll;
	}
	const members = diagnosis.members.map(member =>
		summaryOf(
			member,
			health.find(({ endpoint, memberName }) => sameUrl(endpoint, member.endpoint) || memberName === member.name),
		),
	);
	const voters = members.filter(({ role }) => role !== 'learner');
	const state = stateByHealth(health, voters.length, voters.filter(({ asked }) => !asked).length);
	// After an outage, another member can be the leader.
	const isSame =
		!wasContradicted &&
		members.every(({ reachable }, index) => reachable === diagnosis.members[index]?.reachable) &&
		state.healthy === diagnosis.state?.healthy &&
		(state.writes === 'fail') === (diagnosis.state.writes === 'fail');
	const votes = (diagnosis.votes ?? []).map((vote): Vote => {
		const member = members.find(({ id }) => id === vote.id);
		const isDown = !member?.reachable || member.isLeaderless;
		return { ...vote, state: !member?.asked ? 'unknown' : isDown ? 'down' : 'votes' };
	});
	return isSame ? poll : { ...poll, members, state, votes };
}

export function stateByHealth(health: Facts['health'], members: number, notQueried: number): ClusterState {
	const pages = answersOf(health).map(({ answer }) => answer);
	const healthy = pages.filter(page => page.health?.ok || hasAlarm(page)).length;
	return {
		// The health page reads a key with quorum.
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
		role: role === 'learner' ? role : 'unknown',
		asked: reply !== undefined && !isOmitted(reply),
		reachable: page !== undefined,
		...(/no leader/i.test(page?.health?.reason ?? '') && { isLeaderless: true }),
	};
}

function hasAlarm({ health }: Health): boolean {
	return /alarm/i.test(health?.reason ?? '');
}
