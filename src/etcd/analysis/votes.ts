import { hostOf, isLoopback } from '../../base/hosts.ts';
import { memberOfVote, type StepMember, type Vote } from '../../model/action.ts';
import type { Facts, From, Member } from '../../model/facts.ts';
import { findHealthReply } from '../../model/health-pages.ts';
import { answersOf, failedReplies, isAnswered } from '../../model/reply.ts';
import { hasPeer, listsPeers, newestOf } from './counters.ts';
import { nameInStep } from './names.ts';
import { isDown, isPortClosed, votersOf, type Voter } from './quorum.ts';
import { mayForceNewCluster } from '../../model/flags.ts';

export function stepMember(from: From): StepMember {
	return { id: from.memberId ?? from.endpoint, name: nameInStep(from), endpoint: from.endpoint };
}

export function listedMember(member: Member): StepMember {
	return stepMember(listedAs(member));
}

export function listedAs({ id, name, clientUrls, peerUrls }: Member): From {
	return { memberId: id, memberName: name, endpoint: clientUrls[0] ?? peerUrls[0] ?? '' };
}

/** Which voters take part in the quorum. A member that does not serve this connection can still vote. */
export function votesOf({
	statuses = [],
	memberLists = [],
	metrics = [],
	peerConnections = [],
	manifests = [],
	health = [],
}: Partial<Facts>): Vote[] {
	const facts = { statuses, memberLists, metrics, peerConnections, health };
	const voters = votersOf(facts);
	if (voters.length === 0 && statuses.length > 2) {
		// Without a member list, the endpoints are the best estimate.
		return statuses.map(reply => ({ ...stepMember(reply), state: isDown(reply) ? 'down' : 'votes' }));
	}
	const forcing = manifests.filter(({ flags }) => mayForceNewCluster(flags));
	return voters.map(voter => {
		const vote = { ...listedMember(voter.member), state: voteOf(voter, facts) };
		return forcing.some(({ memberName = vote.name }) => memberName === vote.name) ? { ...vote, isForcing: true } : vote;
	});
}

/** The voters that a restart on a node with these names and addresses interrupts. One whose vote is not known may have it. */
export function listInterruptedAt(aliases: readonly string[], facts: Partial<Facts>): StepMember[] {
	const isAtNode = ({ name, endpoint }: Vote): boolean =>
		aliases.includes(name) || (!isLoopback(endpoint) && aliases.includes(hostOf(endpoint)));
	return votesOf(facts)
		.filter(vote => vote.state !== 'down' && isAtNode(vote))
		.map(memberOfVote);
}

function voteOf(
	{ member, state }: Voter,
	{ statuses, memberLists, metrics, health }: Pick<Facts, 'statuses' | 'memberLists' | 'metrics' | 'health'>,
): Vote['state'] {
	// A member that lists only itself has a leader, but in a cluster of its own.
	const lists = answersOf(memberLists);
	const isAlone = lists.some(({ memberId, answer }) => memberId === member.id && answer.members.length === 1);
	if (isAlone && lists.some(({ answer }) => answer.members.length > 1)) {
		return 'down';
	}
	if (state === 'answered' || state === 'leaderless') {
		return state === 'answered' ? 'votes' : 'down';
	}
	const pages = answersOf(metrics)
		.filter(({ memberId }) => memberId !== member.id)
		.map(newestOf)
		.filter(listsPeers);
	const isConnected = pages.some(samples => hasPeer(samples, member.id));
	if (state === 'down') {
		// Peers notice a process that hangs only after some time.
		const hangs = failedReplies(statuses).some(reply => reply.memberId === member.id && !isPortClosed(reply));
		return isConnected && hangs ? 'unknown' : 'down';
	}
	if (pages.length > 0) {
		return isConnected ? 'votes' : 'down';
	}
	// A health page that is well has read a key with quorum.
	const page = findHealthReply({ health }, listedAs(member));
	return state === 'silent' || (page && isAnswered(page) && page.answer.health?.ok) ? 'votes' : 'unknown';
}
