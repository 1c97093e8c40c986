import type { Run } from '../../../../app/diagnosis.ts';
import { hostOf } from '../../../../base/hosts.ts';
import { tallyVotes, votersOf } from '../../../../etcd/analysis/quorum.ts';
import type { Member } from '../../../../model/facts.ts';
import type { HostState } from '../../../../model/host.ts';
import { etcdFlagsOf } from '../../../../model/rancher.ts';
import { answersOf } from '../../../../model/reply.ts';
import { memberComponents, memberProbeOf } from '../../../changes/hosts/member-probe.ts';
import type { VoteCondition } from '../../../changes/hosts/node-action.ts';
import { works } from '../../../changes/hosts/services.ts';
import type { VoteCount } from '../../../changes/hosts/votes.ts';
import type { NodeLogin } from '../node-login.ts';
import { countVotes, type OpenShell } from './count-votes.ts';

/** The member of a host, when a plan is made. */
export interface VoteSurvey {
	readonly condition: VoteCondition;
	readonly count: VoteCount;
	readonly hadLeader: boolean;
	readonly isLeader: boolean;
}

/** Joins what the diagnosis knows about the voters with what they say now. `logins` are those of all hosts with a member. */
export async function surveyVotes(
	login: NodeLogin,
	logins: readonly NodeLogin[],
	run: Run,
	signal: AbortSignal,
): Promise<VoteSurvey> {
	const { name, state } = login.machine;
	const facts = { statuses: [], memberLists: [], ...run.collected.facts };
	const listed = votersOf(facts);
	const stored = (state.etcdData?.members ?? state.rancher?.members ?? []).filter(({ isLearner }) => !isLearner);
	const voters = listed.length > 0 ? listed.map(({ member }) => member) : stored;
	const ownId = findOwnMember(voters, state)?.id;
	const probeOf = ({ ssh, machine }: NodeLogin) => memberProbeOf(ssh.name, machine.state);
	const asked: VoteCondition = {
		kind: 'node',
		name,
		own: probeOf(login),
		...(ownId !== undefined && { ownId }),
		others: logins.filter(other => other.ssh.name !== login.ssh.name).map(probeOf),
		voters,
		ignored: [],
		mayVote: true,
	};
	const open: OpenShell = (host, limit) => (logins.find(({ ssh }) => ssh.name === host) ?? login).shellWithin(limit);
	const count = await countVotes(asked, open, signal);
	const voting = tallyVotes(facts).voting.map(({ id }) => id);
	// The diagnosis sees more than a leader: a second cluster, a deposed leader, a disk that hangs.
	const doubted = listed.filter(({ state: seen }) => seen !== 'silent' && seen !== 'not-asked');
	const ledIds = count.others.filter(({ hasLeader }) => hasLeader).map(({ id }) => id);
	const ignored = doubted.map(({ member }) => member.id).filter(id => !voting.includes(id) && ledIds.includes(id));
	const hadLeader = count.own?.hasLeader ?? voting.includes(ownId ?? '');
	const mayVote =
		hadLeader || voting.length + ledIds.length > 0 || memberComponents(state).some(one => works(one, state));
	return {
		condition: { ...asked, ignored, mayVote },
		count,
		hadLeader,
		isLeader: answersOf(facts.statuses).some(({ answer }) => answer.leaderId === (count.own?.id ?? ownId)),
	};
}

/** By its address first, because a wrong name can be the fault. */
function findOwnMember(voters: readonly Member[], state: HostState): Member | undefined {
	const { name, 'initial-advertise-peer-urls': advertised = '' } = etcdFlagsOf(state);
	const tests = [
		({ peerUrls }: Member) => peerUrls.some(url => state.addresses.includes(hostOf(url))),
		(member: Member) => member.name === name && member.peerUrls.some(url => advertised.split(',').includes(url)),
		(member: Member) => member.name === name,
	];
	return tests.map(test => voters.filter(test)).find(found => found.length === 1)?.[0];
}
