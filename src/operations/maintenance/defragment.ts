import { formatBytes, MiB } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { compareVersions, parseVersion } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import {
	assertQuorum,
	isLive,
	leaderOf,
	liveVoters,
	memberNamed,
	nameOrId,
	missingVotes,
	voters,
	type ClusterState,
	type LiveMember,
} from '../cluster-state.ts';
import { etcdctl, longTimeout } from '../etcdctl.ts';
import type { Plan, Step } from '../plan.ts';
import { moveLeaderStep } from './move-leader.ts';
import { beforeInterruption, healthy, ofMember, planFor, settleMs } from './parts.ts';
import { findSpareVoter } from './spare-voter.ts';

/** Defragments all or the given members one at a time, the leader last, after it has transferred its leadership. */
export function defragmentPlan(state: ClusterState, wanted: readonly string[] = []): Plan {
	const members = membersToDefragment(state, wanted);
	return planFor(state, 'defragment', {
		title:
			members.length === 1
				? t('Defragment {0}', nameOrId(members[0] ?? { name: '', id: '' }))
				: t('Defragment {0} {0|member|members}', members.length),
		notes: [...gains(members), ...defragmentationNotes(state, members)],
		steps: defragmentSteps(state, members),
		losses: [],
	});
}

/** The members to defragment. Throws if a voter cannot vote, because another blocked one could cost the quorum. */
export function membersToDefragment(state: ClusterState, wanted: readonly string[]): LiveMember[] {
	assertQuorum(state);
	const named = wanted.map(name => memberNamed(state, name));
	const all = named.length > 0 ? named : voters(state);
	const missing = missingVotes(state);
	if (missing.length > 0) {
		throw new ExpectedError(
			t(
				'Cannot defragment while another member is down, because a member does not serve requests during defragmentation. {0}',
				missing.join(' '),
			),
		);
	}
	const learner = all.find(({ isLearner }) => isLearner);
	if (learner) {
		throw new ExpectedError(t('{0} is a learner. Learners cannot be defragmented.', nameOrId(learner)));
	}
	const leader = leaderOf(state);
	const isLeader = ({ id }: LiveMember) => id === leader?.id;
	const live = all.filter(isLive);
	return [...live.filter(member => !isLeader(member)), ...live.filter(isLeader)];
}

export function defragmentSteps(state: ClusterState, members: readonly LiveMember[]): Step[] {
	const leader = leaderOf(state);
	return members.flatMap(member => {
		const [successor] = liveVoters(state).filter(({ id }) => id !== member.id);
		return member.id === leader?.id && successor
			? [moveLeaderStep(state, member, successor), defragmentStep(state, member)]
			: [defragmentStep(state, member)];
	});
}

function defragmentStep(state: ClusterState, member: LiveMember): Step {
	const isAlone = voters(state).length === 1;
	const conditions = beforeInterruption(state, member);
	return {
		id: `defragment-${member.id}`,
		title: t('Defragment {0}', nameOrId(member)),
		action: { kind: 'etcd', endpoint: member.endpoint, memberId: member.id, call: { name: 'defragment' } },
		command: etcdctl(state, member.endpoint, 'defrag', longTimeout),
		precheck: {
			kind: 'all',
			conditions: isAlone ? conditions : [...conditions, ofMember(member, { name: 'not-leader' })],
		},
		postcheck: healthy(state),
		undo: t('Nothing to undo: only free pages are released.'),
		canRepeat: true,
		// Defragmentation copies the data in use; a slow disk writes a few MB per second.
		timeoutMs: settleMs + member.status.dbSizeInUseBytes / 2000,
	};
}

function freeOf({ status }: LiveMember): number {
	return Math.max(0, status.dbSizeBytes - status.dbSizeInUseBytes);
}

/** Whether the free pages justify blocking the member: a tenth of its file, and 1 MiB or a tenth of its quota. */
export function gainsSpace(member: LiveMember): boolean {
	const minBytes = Math.min(MiB, (member.quotaBytes ?? Infinity) / 10);
	return freeOf(member) >= Math.max(minBytes, member.status.dbSizeBytes / 10);
}

function gains(members: readonly LiveMember[]): string[] {
	const total = members.reduce((sum, member) => sum + freeOf(member), 0);
	return [
		...members.map(member =>
			t(
				'{0}: database size {1}, in use {2}. Defragmentation frees {3}.',
				nameOrId(member),
				formatBytes(member.status.dbSizeBytes),
				formatBytes(member.status.dbSizeInUseBytes),
				formatBytes(freeOf(member)),
			),
		),
		t('Defragmentation frees {0} in total.', formatBytes(total)),
	];
}

export function defragmentationNotes(state: ClusterState, members: readonly LiveMember[]): string[] {
	const learner = findSpareVoter(state);
	return [
		interruptionNote(state),
		...(learner ? [t('To avoid that, promote the learner {0} first.', nameOrId(learner))] : []),
		...(state.exec && voters(state).length === 1
			? [t('The API server needs this member, so it does not respond either. The plan waits until it is back.')]
			: []),
		t('Each member needs free disk space equal to the in-use size of its database.'),
		...bugNote(members),
	];
}

function interruptionNote(state: ClusterState): string {
	switch (voters(state).length) {
		case 1:
			return t('The cluster has only one member. Reads and writes are blocked during defragmentation.');
		case 2:
			return t('Two voters have no redundancy. Reads and writes can be blocked during each defragmentation.');
		default:
			return t(
				'Each member stops serving requests while it is defragmented; the other members continue. Clients that retry are not affected.',
			);
	}
}

/** Source: etcd changelogs 3.4.38, 3.5.23 and 3.6.5. */
const fixedIn = ['3.4.38', '3.5.23', '3.6.5'].flatMap(text => parseVersion(text) ?? []);

function bugNote(members: readonly LiveMember[]): string[] {
	const hasBug = ({ status }: LiveMember) => {
		const version = parseVersion(status.version);
		const fixed = fixedIn.find(each => each.minor === version?.minor);
		return version !== undefined && fixed !== undefined && compareVersions(version, fixed) < 0;
	};
	return members.some(hasBug)
		? [
				t(
					'This etcd version can damage a member that is defragmented while it receives a snapshot from the leader. Do not start while a member is lagging behind.',
				),
			]
		: [];
}
