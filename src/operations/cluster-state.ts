import type { Alarm, Member, Status } from '../model/facts.ts';
import { nodeOfMember } from '../model/members.ts';
import type { SshHost } from '../net/ssh/ssh-host.ts';
import type { Installation } from '../procedures/installation.ts';
import { ExpectedError } from '../base/errors.ts';
import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import type { ClusterIdentity } from '../storage/analysis/cluster-identity.ts';
import { spareVotes, tallyVotes, type Tally } from '../etcd/analysis/quorum.ts';
import type { Comparison } from './gate/comparison.ts';
import { tallyInWords } from './tally-in-words.ts';

/** The state of a cluster for which a plan is created. */
export interface ClusterState {
	/** The name of the connection; empty if it is not saved. */
	readonly name: string;
	readonly id: string;
	readonly isProduction: boolean;
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	/** The cluster version, which is the minimum version of new members; undefined if unknown. */
	readonly version?: string;
	/** When Kubernetes created its first namespace; undefined if it is not readable. */
	readonly createdAt?: string;
	/** Decides the steps on hosts, and who may add members. Missing means unknown. */
	readonly installation?: Installation;
	/** Sorted by name. */
	readonly members: readonly MemberState[];
	readonly alarms: readonly Alarm[];
	/** The etcdctl flags for this cluster, without endpoints and secrets. */
	readonly etcdctlFlags: readonly string[];
	/** What the checks that guard plans have found. */
	readonly comparison?: Comparison;
	/** The member that has the right data, if the user has named one. */
	readonly sourceId?: string;
	/** Given endpoints that do not respond and belong to no member. */
	readonly strayEndpoints?: readonly string[];
	/** The API server may not reach a new member. */
	readonly isThroughApiServer?: true;
	/** Set if the members are reached with etcdctl in their pods. */
	readonly exec?: {
		readonly context: string;
		readonly pods: readonly MemberPod[];
		/** Why some of the user's hosts cannot be used. */
		readonly sshProblems?: readonly string[];
	};
}

export interface MemberPod {
	readonly endpoint: string;
	readonly node: string;
	/** The words of kubectl, with the options that select the cluster. */
	readonly kubectl: readonly string[];
	/** The words that follow them to start a program in the pod. */
	readonly exec: readonly string[];
	/** The words of etcdctl, with the options that connect it to the member of this pod. */
	readonly etcdctl: readonly string[];
	/** Undefined unless the data directory is a writable folder of the node. */
	readonly dataDir?: { readonly path: string; readonly hostPath: string } | undefined;
	/** Set if the plan can log in to the node. */
	readonly host?: SshHost | undefined;
}

export interface MemberState extends Member {
	/** The endpoint that was queried, else the advertised client URL; undefined for a member that has never started. */
	readonly endpoint?: string;
	/** Undefined if the member did not respond. */
	readonly status?: Status;
	/** Why the member did not respond. */
	readonly silence?: string;
	/** It was not queried: see `isOutOfReach`. */
	readonly isOnlyLocal?: true;
	/** The status names a leader that the member does not reach, or that is not the leader of this cluster. */
	readonly isStale?: boolean;
	readonly quotaBytes?: number;
}

/** Distinguishes clusters with the same ID when a plan is resumed. */
export function identityOfState({ id, members, createdAt }: ClusterState): ClusterIdentity {
	return {
		clusterId: id,
		memberIds: members.map(member => member.id),
		revision: Math.max(0, ...members.map(({ status }) => status?.revision ?? 0)),
		...(createdAt !== undefined && { createdAt }),
	};
}

export type LiveMember = MemberState & { readonly endpoint: string; readonly status: Status };

/** Whether the member responds. That does not mean that it can vote: see `liveVoters`. */
export function isLive(member: MemberState): member is LiveMember {
	return member.endpoint !== undefined && member.status !== undefined;
}

/** Whether it was not queried, because its client URL leads to another member from here. */
export function isOutOfReach({ isOnlyLocal }: MemberState): boolean {
	return isOnlyLocal === true;
}

export function liveMembers({ members }: ClusterState): LiveMember[] {
	return members.filter(isLive);
}

/** Judges the members as the diagnosis does. */
export function tally(state: ClusterState): Tally {
	return tallyVotes({
		statuses: liveMembers(state)
			.filter(({ isStale }) => !isStale)
			.map(({ id, endpoint, status }) => ({ endpoint, memberId: id, answer: status })),
		memberLists: [{ endpoint: '', answer: { clusterId: state.id, members: state.members } }],
	});
}

export function voters(state: ClusterState): MemberState[] {
	const all = tally(state).voters;
	return state.members.filter(member => all.includes(member));
}

/** The voters that take part in the quorum now. */
export function liveVoters(state: ClusterState): LiveMember[] {
	const { voting } = tally(state);
	return liveMembers(state).filter(member => voting.includes(member));
}

export function leaderOf(state: ClusterState): LiveMember | undefined {
	return liveVoters(state).find(({ id, status }) => status.leaderId === id);
}

export function hasQuorum(state: ClusterState): boolean {
	return spareVotes(tally(state)) >= 0 && leaderOf(state) !== undefined;
}

/** Finds a member by name, ID or endpoint, or else by the node in its name. Throws if there is none, or if several have the name. */
export function memberNamed({ members }: ClusterState, wanted: string): MemberState {
	const exact = members.filter(({ name, id, endpoint }) => [name, id, endpoint].includes(wanted));
	const hasSuffixes = members.every(({ name }) => name === '' || nodeOfMember(name) !== name);
	const found = exact.length === 0 && hasSuffixes ? members.filter(({ name }) => nodeOfMember(name) === wanted) : exact;
	const [member] = found;
	if (!member || found.length > 1) {
		const known = members.map(nameWithId).join(', ');
		throw new ExpectedError(
			member
				? t('Several members have the name "{0}". Use the member ID. Members: {1}.', wanted, known)
				: t('There is no member "{0}". Members: {1}.', wanted, known),
		);
	}
	return member;
}

/** Also throws if the member does not respond. */
export function liveMemberNamed(state: ClusterState, wanted: string): LiveMember {
	const member = memberNamed(state, wanted);
	if (!isLive(member)) {
		throw new ExpectedError(t('{0} is not responding: {1}', nameOrId(member), member.silence ?? ''));
	}
	return member;
}

/** The name with the ID; a member that never started has no name. */
export function nameWithId({ name, id }: Pick<Member, 'name' | 'id'>): string {
	return name === '' ? id : `${name} (${id})`;
}

/** The name for use in a sentence. */
export function nameOrId({ name, id }: Pick<Member, 'name' | 'id'>): string {
	return name === '' ? id : name;
}

/** Members that this machine cannot query are not known to be down. */
function refuseOnlyLocal(state: ClusterState): void {
	const local = state.members.filter(isOutOfReach);
	if (local.length > 0 && liveVoters(state).length > 0) {
		throw new ExpectedError(
			t(
				'Quorum cannot check {0} before this operation: each is reachable only on its own host. Forward the client port of each host to this machine, for example with `ssh -L`, and use all these URLs as endpoints.',
				local.map(nameOrId).join(', '),
			),
			{ next: 'edit-connection' },
		);
	}
}

/** Throws without a leader, because changes would hang or fail midway. */
export function assertQuorum(state: ClusterState): void {
	if (hasQuorum(state)) {
		return;
	}
	refuseOnlyLocal(state);
	const mayBeOutOfReach = liveVoters(state).length > 0 && !voters(state).every(isLive);
	const sentences = [
		...(state.comparison?.differences.map(({ message }) => message) ?? []),
		t('This operation requires quorum.'),
		tallyInWords(tally(state)),
		leaderOf(state) ? '' : t('The leader is not among them.'),
		mayBeOutOfReach
			? t('A leader is known, so the others may run but be out of reach. Behind a tunnel, give a URL for each member.')
			: '',
		forFrontEnd({
			commandLine: t('If the members cannot be started again, run `quorum recover assess --hosts FILE`.'),
			editor: '',
		}),
	];
	throw new ExpectedError(sentences.filter(Boolean).join(' '), { next: 'diagnose' });
}

/** A sentence for each voter that cannot vote. */
export function missingVotes(state: ClusterState): string[] {
	const { voting } = tally(state);
	return voters(state)
		.filter(member => !voting.includes(member))
		.map(member =>
			isLive(member)
				? t('{0} responds, but is not connected to the leader.', nameWithId(member))
				: silenceInWords(member),
		);
}

/** Sentences about the members that did not respond. */
export function silences({ members }: ClusterState): string[] {
	return members.filter(member => !isLive(member)).map(silenceInWords);
}

export function silenceInWords(member: MemberState): string {
	return t('{0} is not responding: {1}', nameWithId(member), member.silence ?? t('it has never started'));
}
