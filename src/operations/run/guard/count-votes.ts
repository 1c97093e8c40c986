import { ExpectedError } from '../../../base/errors.ts';
import { findOwnMember, listStoredMembers } from '../../../host/analysis/own-cluster.ts';
import { probeMembers, probeReads } from '../../../host/node/collect.ts';
import type { Member } from '../../../model/facts.ts';
import type { HostState } from '../../../model/host.ts';
import { memberComponents, memberProbeOf } from '../../changes/hosts/member-probe.ts';
import { works } from '../../changes/hosts/services.ts';
import { isLive, tally } from '../../cluster-state.ts';
import type { OwnVotes } from '../../guard/votes.ts';
import type { MemberHost, SeenCluster } from './read-cluster.ts';

/** What a member has said, to the client of the plan or to the probe of a host. */
interface Answer {
	readonly id: string | undefined;
	readonly hasLeader: boolean;
	/** Only from a probe: its health check has passed, which takes a linearizable read. */
	readonly hasRead?: boolean;
	/** Set if its own host has asked. */
	readonly host?: MemberHost;
}

/** The votes, from the view of each host. */
export type Votes = (host: MemberHost) => OwnVotes;

/**
 * The count of maintenance. A member that it cannot ask, as with expired certificates or a password, can prove its vote to the
 * probe of a host.
 */
export async function countVotes(cluster: SeenCluster): Promise<Votes> {
	const state = cluster.live?.state;
	const counted = state && tally(state);
	const live = state?.members.filter(isLive) ?? [];
	const probed = await askSilent(cluster, live);
	const answers: Answer[] = [...live.map(({ id, status }) => ({ id, hasLeader: status.leaderId !== '0' })), ...probed];
	return host => {
		const members = state?.members ?? listStoredMembers(host.state);
		const voters = counted?.voters ?? members.filter(({ isLearner }) => !isLearner);
		const ownId = findOwnMember(members, host.state)?.id ?? probed.find(each => each.host === host)?.id;
		const own = answers.find(each => each.host === host || (ownId !== undefined && each.id === ownId));
		const proved = probed.filter(each => each.hasRead && isOfList(each, voters));
		const voting = voters.filter(voter => counted?.voting.includes(voter) || proved.some(({ id }) => id === voter.id));
		const mayVote = own?.hasLeader ?? mayVoteSilently(host, answers, cluster);
		return { tally: { voters, voting }, ownId, mayVote, hasAnswered: own !== undefined };
	};
}

/** A member that was forced into a cluster of its own keeps its ID, and reads alone. */
function isOfList({ host }: Answer, voters: readonly Member[]): boolean {
	const stored = host ? listStoredMembers(host.state) : voters;
	return stored.length === 0 || voters.every(voter => stored.some(({ id }) => id === voter.id));
}

/** A member that does not respond to clients can still vote over its peer port. */
function mayVoteSilently({ state }: MemberHost, answers: readonly Answer[], { hosts }: SeenCluster): boolean {
	if (!isRunning(state)) {
		return false;
	}
	if (answers.length > 0) {
		return answers.some(({ hasLeader }) => hasLeader);
	}
	return hosts.some(host => memberComponents(host.state).some(one => works(one, host.state)));
}

export function isRunning(state: HostState): boolean {
	return memberComponents(state).some(({ process }) => process !== undefined && !process.isStopped);
}

/** Each host asks its own member. The first host also asks those whose hosts were not read. */
async function askSilent({ hosts, live }: SeenCluster, responding: readonly Member[]): Promise<Answer[]> {
	const [first] = hosts;
	if (!first) {
		return [];
	}
	const members = live?.state.members ?? listStoredMembers(first.state);
	const isSilent = (member: Member | undefined): boolean => !responding.some(({ id }) => id === member?.id);
	const ofHosts = hosts.map(({ state }) => findOwnMember(members, state));
	const own = hosts.filter(({ state }, index) => isRunning(state) && isSilent(ofHosts[index]));
	const elsewhere = members.filter(member => isSilent(member) && !ofHosts.includes(member));
	const urls = elsewhere.flatMap(({ clientUrls }) => clientUrls.slice(0, 1));
	const askOwn = async (host: MemberHost): Promise<Answer[]> => {
		const id = findOwnMember(members, host.state)?.id;
		// Its advertised URL can lead to another member.
		const answers = (await ask(host, memberProbeOf('', host.state).urls)).filter(each => (id ?? each.id) === each.id);
		return answers.map(answer => ({ ...answer, host }));
	};
	return (await Promise.all([...own.map(askOwn), ask(first, urls)])).flat();
}

async function ask({ shell, state }: MemberHost, urls: readonly string[]): Promise<Answer[]> {
	if (urls.length === 0) {
		return [];
	}
	const probe = memberProbeOf('', state);
	try {
		const [states, reading] = await Promise.all([probeMembers(shell, probe, urls), probeReads(shell, probe, urls)]);
		return states.map(([url, answer]) => ({ ...answer, hasRead: answer.hasLeader && reading.includes(url) }));
	} catch (error) {
		// A host that fails now proves no vote.
		if (error instanceof ExpectedError) {
			return [];
		}
		throw error;
	}
}
