import { ExpectedError } from '../../base/errors.ts';
import { findOtherLearners } from '../../etcd/analysis/plan-needs.ts';
import { afterPromotion, afterRemoval, spareVotes, whileInterrupted, type Tally } from '../../etcd/analysis/quorum.ts';
import type { Member } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import { t } from '../../base/localize.ts';
import {
	assertQuorum,
	isLive,
	nameWithId,
	leaderOf,
	liveVoters,
	memberNamed,
	missingVotes,
	nameOrId,
	silenceInWords,
	tally,
	voters,
	type ClusterState,
	type LiveMember,
	type MemberState,
} from '../cluster-state.ts';
import { etcdctl, operands, promoteByUrl } from '../etcdctl.ts';
import { assertMayDiscard, passGate, type Words } from '../gate/gate.ts';
import { describeLoss } from '../gate/gate-words.ts';
import { findSources } from '../gate/source.ts';
import type { Plan, Premise, Step } from '../plan.ts';
import { stillSaved } from '../premises.ts';
import { tallyInWords, toleranceInWords } from '../tally-in-words.ts';
import { assertMayAdd, assertMayRemove, findManager, findWayBack, refuseReplacing } from './by-installation.ts';
import { checkLearnerSteps, moveDataAsideStep, readyRatio, startStep } from './member-host-steps.ts';
import { moveLeaderStep } from './move-leader.ts';
import {
	callMs,
	healthy,
	clusterCondition,
	needsEveryVoter,
	planFor,
	quorumWhileInterrupted,
	settleMs,
} from './parts.ts';
import { memberToAsk, snapshotSteps } from './snapshot.ts';

export function addMemberPlan(state: ClusterState, name: string, peerUrl: string): Plan {
	passGate(state, 'member-add');
	assertQuorum(state);
	assertMayAdd(state);
	demandPeerUrl(peerUrl);
	refuseSecondLearner(state);
	const known = state.members.find(member => member.name === name || hasPeerUrl(member, peerUrl));
	if (known) {
		throw new ExpectedError(
			t('{0} is already a member, with peer URL {1}.', nameWithId(known), known.peerUrls.join(', ')),
		);
	}
	assertMayDiscard(state, undefined, ['member', 'add', name, peerUrl]);
	const now = tally(state);
	const after = afterPromotion(now, newMember(name, peerUrl));
	return planFor(state, 'member-add', {
		title: t('Add member {0}', name),
		notes: [
			...missingVotes(state),
			t('Current: {0}.', toleranceInWords(now)),
			t('A learner does not change this. After promotion: {0}.', toleranceInWords(after)),
			...(after.voters.length % 2 === 0
				? [t('An even number of voters tolerates no more failures than one voter fewer.')]
				: []),
		],
		steps: [...leadSteps(state, undefined), ...addSteps(state, name, peerUrl, state.members)],
		// A single voter is what --force-new-cluster leaves.
		losses:
			voters(state).length === 1
				? [
						t(
							'If the host of {0} has the data of a former member, writes that only it has are not in the cluster. Keep that directory.',
							name,
						),
					]
				: [],
	});
}

function newMember(name: string, peerUrl: string): Member {
	return { id: '', name, peerUrls: [peerUrl], clientUrls: [], isLearner: true };
}

export function promotePlan(state: ClusterState, wanted: string): Plan {
	passGate(state, 'member-promote');
	assertQuorum(state);
	const member = memberNamed(state, wanted);
	if (!member.isLearner) {
		throw new ExpectedError(t('{0} is already a voter.', nameWithId(member)));
	}
	return planFor(state, 'member-promote', {
		title: t('Promote {0} to a voter', nameOrId(member)),
		notes: [
			matchNote(state, member),
			...missingVotes(state),
			t(
				'Current: {0}. After the change: {1}.',
				toleranceInWords(tally(state)),
				toleranceInWords(afterPromotion(tally(state), member)),
			),
		],
		steps: promoteSteps(state, nameOrId(member), member.peerUrls[0] ?? '', member.id),
		losses: [],
	});
}

function matchNote(state: ClusterState, member: MemberState): string {
	const newest = Math.max(1, ...liveVoters(state).map(({ status }) => status.raftIndex));
	return member.status
		? t(
				'The learner has applied {0} of {1} {1|entry|entries} ({2} %). etcd requires {3} % for a promotion.',
				member.status.raftAppliedIndex,
				newest,
				Math.floor((member.status.raftAppliedIndex / newest) * 100),
				readyRatio * 100,
			)
		: silenceInWords(member);
}

export function updateMemberPlan(state: ClusterState, wanted: string, peerUrls: readonly string[]): Plan {
	assertQuorum(state);
	peerUrls.forEach(demandPeerUrl);
	const member = memberNamed(state, wanted);
	const taken = state.members.find(each => each.id !== member.id && peerUrls.some(url => hasPeerUrl(each, url)));
	if (taken || peerUrls.length === 0) {
		throw new ExpectedError(
			taken ? t('{0} already has this peer URL.', nameWithId(taken)) : t('Specify at least one peer URL.'),
		);
	}
	const endpoint = endpointToAsk(state, member);
	const isUnavoidable = needsEveryVoter(state) && !member.isLearner;
	if (!isUnavoidable) {
		refuseLosingQuorum(state, member, whileInterrupted(tally(state), member.id));
	}
	const isUpdated = clusterCondition(state, { name: 'peer-urls', memberId: member.id, peerUrls });
	return planFor(state, 'member-update', {
		title: t('Change the peer URLs of {0}', nameOrId(member)),
		notes: [
			t('Current: {0}. After the change: {1}.', member.peerUrls.join(', '), peerUrls.join(', ')),
			t(
				'The other members connect to the new URL immediately. {0} must listen on it, or the cluster loses one member ({1}).',
				nameOrId(member),
				toleranceInWords(tally(state)),
			),
			...(isUnavoidable
				? [
						t(
							'Quorum needs every voter, so reads and writes can fail until {0} listens on the new URL.',
							nameOrId(member),
						),
					]
				: []),
			...missingVotes(state),
		],
		steps: [
			{
				id: 'member-update',
				title: t('Change the peer URLs of {0}', nameOrId(member)),
				action: { kind: 'etcd', endpoint, call: { name: 'member-update', memberId: member.id, peerUrls } },
				command: etcdctl(state, endpoint, 'member', 'update', member.id, `--peer-urls=${peerUrls.join(',')}`),
				doneWhen: isUpdated,
				precheck: isUnavoidable ? healthy(state) : quorumWhileInterrupted(state, member),
				postcheck: isUpdated,
				undo: etcdctl(state, endpoint, 'member', 'update', member.id, `--peer-urls=${member.peerUrls.join(',')}`),
				canRepeat: true,
				timeoutMs: callMs,
			},
		],
		losses: [],
	});
}

export function removeMemberPlan(state: ClusterState, wanted: string): Plan {
	const member = memberNamed(state, wanted);
	const command = ['member', 'remove', wanted];
	passGate(state, 'member-remove', command, member);
	const steps = removeSteps(state, member);
	assertMayRemove(state, member);
	assertMayDiscard(state, member, command);
	const wayBack = findWayBack(state, member);
	return planFor(state, 'member-remove', {
		title: t('Remove member {0}', nameOrId(member)),
		notes: [
			...removalNotes(state, member),
			...(wayBack === undefined ? [] : [t('If its node does not return, also delete its Node in Kubernetes.')]),
		],
		steps,
		losses: [
			...describeLoss(state, member),
			wayBack === undefined
				? t(
						'{0} cannot rejoin with its data. Move its data directory aside before you start a member there.',
						nameOrId(member),
					)
				: `${t('{0} cannot rejoin with its data.', nameOrId(member))} ${wayBack}`,
		],
	});
}

/** Where the installation replaces members, throws its procedure, but only if the cluster keeps its quorum during it. */
export function assertMayReplace(state: ClusterState, member: MemberState, options: Words = []): void {
	const command = ['member', 'replace', nameOrId(member), ...options];
	passGate(state, 'member-replace', command, member);
	assertQuorum(state);
	assertMayDiscard(state, member, command);
	const manager = findManager(state);
	if (manager) {
		// The procedures stop the member before they remove it.
		refuseLosingQuorum(state, member, whileInterrupted(tally(state), member.id));
		refuseReplacing(state, manager, member, memberToAsk(state, undefined, member));
	}
}

export interface ReplaceOptions {
	readonly member: string;
	/** Name and peer URL of the new member; default: those of the old one. */
	readonly name?: string;
	readonly peerUrl?: string;
	readonly snapshotPath: string;
}

/** Replaces a failed member: saves a snapshot, removes the member, adds a learner, and promotes it. */
export function replaceMemberPlan(state: ClusterState, options: ReplaceOptions): Plan {
	const member = memberNamed(state, options.member);
	assertMayReplace(state, member, [
		...(options.name === undefined ? [] : ['--name', options.name]),
		...(options.peerUrl === undefined ? [] : ['--peer-url', options.peerUrl]),
	]);
	const name = options.name ?? member.name;
	const peerUrl = options.peerUrl ?? member.peerUrls[0] ?? '';
	demandPeerUrl(peerUrl);
	refuseSecondLearner(state, member.id);
	if (name === '') {
		throw new ExpectedError(
			t('{0} has never started and has no name. Specify a name for the new member.', nameWithId(member)),
		);
	}
	const others = state.members.filter(({ id }) => id !== member.id);
	const known = others.find(each => each.name === name || hasPeerUrl(each, peerUrl));
	if (known) {
		throw new ExpectedError(
			t('{0} is already a member, with peer URL {1}.', nameWithId(known), known.peerUrls.join(', ')),
		);
	}
	const between = afterRemoval(tally(state), member.id);
	const saving = snapshotSteps(state, memberToAsk(state, undefined, member), options.snapshotPath);
	return planFor(state, 'member-replace', {
		title: t('Replace member {0}', nameOrId(member)),
		notes: [
			...(member.isLearner && !isLive(member) ? [silenceInWords(member)] : []),
			...(isLive(member)
				? [t('{0} responds. Replace it only if its data or its host is faulty.', nameWithId(member))]
				: []),
			...removalNotes(state, member),
			t(
				'Until the new member is promoted: {0}. After that: {1}.',
				toleranceInWords(between),
				toleranceInWords(afterPromotion(between, newMember(name, peerUrl))),
			),
		],
		steps: [
			...saving,
			...removeSteps(state, member, stillSaved(saving)),
			{ ...moveDataAsideStep(state, member), reliesOn: [sameMembers(without(state, member))] },
			...addSteps(without(state, member), name, peerUrl, others),
		],
		losses: [
			...describeLoss(state, member),
			t(
				'The data directory of {0} is moved aside. If the other members lost data before, only that directory has it: keep it.',
				nameOrId(member),
			),
		],
	});
}

function without(state: ClusterState, { id }: MemberState): ClusterState {
	return { ...state, members: state.members.filter(member => member.id !== id) };
}

function removalNotes(state: ClusterState, member: MemberState): string[] {
	const now = tally(state);
	const after = afterRemoval(now, member.id);
	return [
		...missingVotes(state),
		member.isLearner
			? t('This member is a learner. The quorum does not change ({0}).', toleranceInWords(now))
			: t('Current: {0}. Without {1}: {2}.', toleranceInWords(now), nameOrId(member), toleranceInWords(after)),
	];
}

function sameMembers(state: ClusterState, leaving?: MemberState): Premise {
	const members = state.members.map(({ id, isLearner, peerUrls }) => ({ id, isLearner, peerUrls }));
	const question = { name: 'same-members', members, ...(leaving && { leavingId: leaving.id }) } as const;
	return { condition: clusterCondition(leaving ? without(state, leaving) : state, question) };
}

/** A voter that was down is usually removed for that reason. */
function stillDown(state: ClusterState, { id, isLearner }: MemberState): Premise[] {
	const isDown = !isLearner && !liveVoters(state).some(voter => voter.id === id);
	return isDown ? [{ condition: clusterCondition(state, { name: 'not-voting', memberId: id }) }] : [];
}

function removeSteps(state: ClusterState, member: MemberState, saved: readonly Premise[] = []): Step[] {
	assertQuorum(state);
	refuseLosingQuorum(state, member, afterRemoval(tally(state), member.id));
	const endpoint = endpointToAsk(state, member);
	const isGone = clusterCondition(without(state, member), { name: 'member-gone', memberId: member.id });
	const step: Step = {
		id: 'member-remove',
		title: t('Remove {0} from the cluster', nameWithId(member)),
		action: { kind: 'etcd', endpoint, call: { name: 'member-remove', memberId: member.id } },
		command: etcdctl(state, endpoint, 'member', 'remove', member.id),
		reliesOn: [sameMembers(state, member), ...stillDown(state, member), ...saved],
		doneWhen: isGone,
		precheck: clusterCondition(without(state, member), { name: 'quorum-without', memberId: member.id }),
		postcheck: { kind: 'all', conditions: [isGone, healthy(without(state, member))] },
		undo: findWayBack(state, member) ?? t('Move its data directory aside, and add it again as a new member.'),
		canRepeat: false,
		timeoutMs: settleMs,
	};
	return [...leadSteps(state, member), step];
}

/** The leader must stay, and must have the right data, because a new member gets a copy of it. */
function leadSteps(state: ClusterState, leaving: MemberState | undefined): Step[] {
	const leader = leaderOf(state);
	const fit = liveVoters(state).filter(member => member.id !== leaving?.id && findSources(state).includes(member));
	const [successor] = fit;
	if (!leader || !successor || fit.includes(leader)) {
		return [];
	}
	return [moveLeaderStep(state, leader, successor)];
}

function refuseLosingQuorum(state: ClusterState, member: MemberState, after: Tally): void {
	if (spareVotes(after) < 0) {
		const refusal = t('Without {0}, the cluster has no quorum.', nameWithId(member));
		throw new ExpectedError([refusal, tallyInWords(after), ...missingVotes(state)].join(' '));
	}
}

function addSteps(state: ClusterState, name: string, peerUrl: string, others: readonly MemberState[]): Step[] {
	const endpoint = endpointToAsk(state, undefined);
	const ref = { peerUrl };
	return [
		{
			id: 'member-add',
			title: t('Add {0} as a learner', name),
			action: { kind: 'etcd', endpoint, call: { name: 'member-add', peerUrls: [peerUrl], isLearner: true } },
			needsOwnResult: true,
			command: etcdctl(state, endpoint, 'member', 'add', '--learner', `--peer-urls=${peerUrl}`, ...operands(name)),
			doneWhen: clusterCondition(state, { name: 'member-listed', member: ref }),
			precheck: healthy(state),
			postcheck: clusterCondition(state, { name: 'member-listed', member: ref }),
			undo: t('Run `quorum member remove ID`. `quorum member list` shows the ID.'),
			canRepeat: false,
			timeoutMs: callMs,
		},
		startStep(state, name, peerUrl, others),
		...promoteSteps(state, name, peerUrl),
	];
}

/** Waits until the learner has caught up, because etcd rejects an earlier promotion. */
function promoteSteps(state: ClusterState, name: string, peerUrl: string, id?: string): Step[] {
	const endpoint = endpointToAsk(state, undefined);
	const member = { peerUrl };
	const isVoter = clusterCondition(state, { name: 'member-listed', member, isLearner: false });
	const step: Step = {
		id: 'member-promote',
		title: t('Promote {0} to a voter', name),
		action: { kind: 'etcd', endpoint, call: { name: 'member-promote', member } },
		command:
			id === undefined ? promoteByUrl(state, endpoint, peerUrl) : etcdctl(state, endpoint, 'member', 'promote', id),
		doneWhen: isVoter,
		precheck: clusterCondition(state, { name: 'caught-up', member, ratio: readyRatio }),
		postcheck: { kind: 'all', conditions: [isVoter, healthy(state)] },
		undo: t('A voter cannot become a learner again. To remove it, run `quorum member remove ID`.'),
		canRepeat: true,
		timeoutMs: settleMs,
	};
	return [...checkLearnerSteps(state, name, peerUrl), step];
}

/** A voter that stays, because the removed member closes its connections. */
function endpointToAsk(state: ClusterState, leaving: MemberState | undefined): string {
	const leader = leaderOf(state);
	const staying = liveVoters(state).filter(({ id }) => id !== leaving?.id);
	const found: LiveMember | undefined = staying.find(({ id }) => id === leader?.id) ?? staying[0];
	if (!found) {
		throw new ExpectedError(t('None of the remaining voters responds.'));
	}
	return found.endpoint;
}

function refuseSecondLearner({ members }: ClusterState, except?: string): void {
	const [learner] = findOtherLearners(members, except);
	if (learner) {
		throw new ExpectedError(t('{0} is still a learner. Promote or remove it first.', nameWithId(learner)));
	}
}

function hasPeerUrl({ peerUrls }: MemberState, url: string): boolean {
	return peerUrls.some(own => sameUrl(own, url));
}

function demandPeerUrl(url: string): void {
	const parsed = URL.parse(url);
	if (!parsed || !/^https?:$/.test(parsed.protocol) || parsed.port === '' || parsed.pathname !== '/') {
		throw new ExpectedError(t('"{0}" is not a peer URL. Use a URL such as https://10.0.0.1:2380.', url));
	}
}
