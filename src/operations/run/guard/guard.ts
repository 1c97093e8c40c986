import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import { isStarted } from '../../../etcd/analysis/cluster.ts';
import { isOfAnotherCluster, listStoredMembers } from '../../../host/analysis/own-cluster.ts';
import type { Member } from '../../../model/facts.ts';
import { isLive, nameOrId } from '../../cluster-state.ts';
import { onlyReports } from '../../gate/gate.ts';
import { adviseReplacing, othersDifferId, passGateFor } from '../../guard/live-data.ts';
import { StartRefused, VotesMissing, type MemberStart, type Risk } from '../../guard/member-start.ts';
import { adviseAssessment, adviseReplacement } from '../../guard/next-commands.ts';
import { findFileObstacle, hasFiles, listOwnRisks, type MemberFiles } from '../../guard/own-files.ts';
import { findVoteObstacle, haveOthersQuorum, type OwnVotes } from '../../guard/votes.ts';
import { memberComponents } from '../../changes/hosts/member-probe.ts';
import type { GuardRun } from './assess-start.ts';
import { findStoredDifference } from './compare-stopped.ts';
import type { Votes } from './count-votes.ts';
import { differsFromAll, hashPeers } from './peer-hashes.ts';
import { findMemberHost, getsHashes, type MemberHost, type SeenCluster } from './read-cluster.ts';
import { readMemberFiles } from './read-member.ts';

/** What the guard has read, and how it asks for the assessment of the members that start together. */
export interface Guarding extends GuardRun {
	readonly cluster: SeenCluster;
	readonly votes: Votes;
	assess(): Promise<Risk[]>;
}

/**
 * The one guard before a member of etcd starts or restarts. Returns what the user must accept, or throws `StartRefused`. A plan
 * asks it when it is made, and each step again when it runs. Read-only.
 */
export async function guardStart(start: MemberStart, guarding: Guarding): Promise<Risk[]> {
	const host = findMemberHost(guarding.cluster, start.host);
	const files = start.way === 'stop' ? undefined : await readMemberFiles(host, start);
	const starts = files !== undefined && hasEtcdToStart(files, start.way);
	const fileObstacle = starts ? findFileObstacle(files) : undefined;
	if (fileObstacle) {
		throw new StartRefused([fileObstacle.fact, fileObstacle.advice]);
	}
	const votes = guarding.votes(host);
	const voteObstacle = findVoteObstacle(start.name, votes);
	if (voteObstacle !== undefined) {
		throw new VotesMissing([voteObstacle]);
	}
	if (!starts) {
		return [];
	}
	if (votes.mayVote || haveOthersQuorum(votes)) {
		return [...listOwnRisks(files, start.way), ...(await judgeWithQuorum(start, { host, files, votes }, guarding))];
	}
	return [
		...listOwnRisks(files, start.way),
		...(isAlone(host, files, guarding.cluster) ? [] : await guarding.assess()),
	];
}

/** Old files can lack a valid manifest, or have settings that neither Quorum nor etcd can read. */
export function hasEtcdToStart({ look, present }: MemberFiles, way: MemberStart['way']): boolean {
	if (way === 'forward') {
		return true;
	}
	if (memberComponents(present).every(({ supervisor }) => supervisor === 'static-pod')) {
		return look.manifest?.isLive === true;
	}
	return way === 'back' || look.dataDir !== undefined || look.state !== undefined || look.forcedBy !== undefined;
}

/** A forced cluster also lists only its own member, so no other host may have data. */
function isAlone(host: MemberHost, { past }: MemberFiles, { given }: SeenCluster): boolean {
	const stored = past?.members.length ? past.members : listStoredMembers(host.state);
	return stored.length === 1 && given.logins.length === 1;
}

function notCompared(name: string): Risk {
	return {
		id: 'not-compared',
		warning: t(
			'The other members send no hash of their data, neither to a client nor to a peer. So Quorum cannot tell whether {0} has damaged or old data, neither before nor after its start.',
			name,
		),
		loss: t('If the data on {0} differs from that of the other members, it serves wrong values or lacks keys.', name),
	};
}

interface SeenMember {
	readonly host: MemberHost;
	readonly files: MemberFiles;
	readonly votes: OwnVotes;
}

async function judgeWithQuorum(start: MemberStart, member: SeenMember, guarding: Guarding): Promise<Risk[]> {
	const { name, gate } = start;
	const { host, files, votes } = member;
	const { cluster } = guarding;
	const { live } = cluster;
	const present = { members: live?.state.members ?? votes.tally.voters, machines: cluster.hosts };
	// A restart of a member that votes with the same data changes nothing about its cluster.
	const staysInCluster = votes.tally.voting.some(({ id }) => id === votes.ownId);
	if (!staysInCluster && isOfAnotherCluster(files.past?.members ?? [], host, present)) {
		throw new StartRefused([
			t('The data on {0} does not belong to the present cluster, so a start could form a second one.', name),
			adviseReplacement(name),
		]);
	}
	if (!live) {
		return judgeAsPeer(start, member, guarding);
	}
	const own = live.state.members.find(({ id }) => id === votes.ownId);
	const risks = passGateFor(own, live.state, gate);
	if (!getsHashes(live)) {
		return [...risks, ...(await judgeAsPeer(start, member, guarding))];
	}
	if (!own || isLive(own) || !isStarted(own) || votes.mayVote) {
		return risks;
	}
	const difference = await findDifference(own, member, guarding);
	if (difference !== undefined) {
		throw new StartRefused([difference, ...adviseReplacing(own, live.state)]);
	}
	return risks;
}

/** The same judgment if the client of the hosts gets no hashes, for example because etcd requires a password. */
async function judgeAsPeer({ name, gate, way }: MemberStart, member: SeenMember, guarding: Guarding): Promise<Risk[]> {
	const { tally, ownId, mayVote } = member.votes;
	const own = tally.voters.find(({ id }) => id === ownId);
	const difference = own && isStarted(own) && !mayVote ? await findDifference(own, member, guarding) : undefined;
	if (difference !== undefined) {
		throw new StartRefused([difference, adviseReplacement(name)]);
	}
	if (onlyReports(gate) || tally.voters.length === 1) {
		return [];
	}
	const hashes = await hashPeers(tally.voting, guarding.cluster.hosts);
	if (hashes.some(one => hashes.some(other => differsFromAll(one, [other])))) {
		const warning = t('{0} do not all have the same data.', allNamesOf(hashes.map(each => nameOrId(each.member))));
		if (mayVote) {
			throw new StartRefused([warning, adviseAssessment()]);
		}
		return [{ id: othersDifferId, warning }];
	}
	// A way back returns a member that the plan itself has interrupted.
	return hashes.length === 0 && way === 'forward' && !mayVote ? [notCompared(name)] : [];
}

/** Why a member that is down must not join the others with its data. */
async function findDifference(
	own: Member,
	{ host, files, votes }: SeenMember,
	{ cluster, signal, tell }: Guarding,
): Promise<string | undefined> {
	if (!files.data) {
		return undefined;
	}
	tell(t('Comparing the data of {0} with the cluster.', nameOrId(own)));
	return hasFiles(files.data)
		? findStoredDifference({ host, files, own, voting: votes.tally.voting }, cluster, signal)
		: t('{0} has lost its data, and would vote without the entries that it has acknowledged.', files.name);
}
