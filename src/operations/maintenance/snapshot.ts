import { formatBytes } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { hasCorruptAlarm } from '../../etcd/analysis/plan-needs.ts';
import {
	leaderOf,
	liveMemberNamed,
	liveMembers,
	nameOrId,
	liveVoters,
	type ClusterState,
	type LiveMember,
	type MemberState,
} from '../cluster-state.ts';
import { etcdctl, operands } from '../etcdctl.ts';
import { assertSnapshotSource } from '../gate/gate.ts';
import { differencesIn, findDoubt, findMajority, findSources, membersOf, withSource } from '../gate/source.ts';
import type { Plan, Step } from '../plan.ts';
import { nodeSnapshotNotes, nodeSnapshotSteps, staysOnNode } from './node-snapshot.ts';
import { planFor } from './parts.ts';

export interface SnapshotOptions {
	/** Name, ID, or endpoint; default: a follower, to avoid load on the leader. */
	readonly member?: string;
	/** Destination; the file must not exist. Not used if the snapshot stays on a node. */
	readonly path: string;
	/** Folder of the catalog and the number of snapshots to keep; if undefined, none are deleted. */
	readonly retention?: { readonly folder: string; readonly keep: number };
}

export function snapshotPlan(given: ClusterState, options: SnapshotOptions): Plan {
	const { retention } = options;
	const state = withSource(given, options.member);
	assertSnapshotSource(state);
	const member = memberToAsk(state, options.member);
	const doubt = findSnapshotDoubt(state, member);
	const mayPrune = findWhyOldOnesStay(state, member) === undefined;
	return planFor(state, 'snapshot', {
		title: t('Save a snapshot of {0}', nameOrId(member)),
		notes: [
			t('{0} ({2}): database size {1}.', nameOrId(member), formatBytes(member.status.dbSizeBytes), member.endpoint),
			...(doubt === undefined ? [] : [doubt]),
			...(retention && !mayPrune ? [t('No older snapshot is deleted.')] : []),
			...nodeSnapshotNotes(state, member),
			...(staysOnNode(state, member) ? [] : localNotes()),
		],
		steps: [
			...snapshotSteps(state, member, options.path),
			...(retention && mayPrune ? [pruneStep(state, retention.folder, retention.keep)] : []),
		],
		losses:
			retention && mayPrune
				? [
						t(
							'Of the snapshots of this cluster in {0}, all but the latest {1} are deleted.',
							retention.folder,
							retention.keep,
						),
					]
				: [],
	});
}

/**
 * What a script or a schedule must learn although the snapshot was saved: that the members differ, or that older snapshots were
 * not deleted. A user who names the member saves one side on purpose.
 */
export function findSnapshotWarning(
	given: ClusterState,
	wanted: string | undefined,
	prunes: boolean,
): string | undefined {
	const state = withSource(given, wanted);
	const reason = findWhyOldOnesStay(state, memberToAsk(state, wanted));
	if (reason !== undefined && prunes) {
		return t('The snapshot was saved, but no older one was deleted. {0}', reason);
	}
	return wanted === undefined && differencesIn(state).length > 0
		? t('The snapshot was saved. {0}', reason ?? '')
		: undefined;
}

/** While the members differ, an older snapshot can be the last one with the right data. */
function findWhyOldOnesStay(state: ClusterState, member: LiveMember): string | undefined {
	const messages = differencesIn(state).map(({ message }) => message);
	return messages.length > 0 ? messages.join(' ') : findSnapshotDoubt(state, member);
}

/** Why the file can be complete, and still have wrong or old data. */
function findSnapshotDoubt(state: ClusterState, member: LiveMember): string | undefined {
	const majority = findMajority(state);
	const isConfirmed = majority !== undefined && membersOf(state, majority).includes(member);
	if (!isConfirmed && differencesIn(state).length > 0) {
		return t('The members differ, and no majority confirms the data of {0}.', nameOrId(member));
	}
	if (!liveVoters(state).includes(member)) {
		return t('{0} does not take part in the quorum, so its data can be outdated.', nameOrId(member));
	}
	return isConfirmed ? findDoubt(state) : (findCorruptionDoubt(state, member) ?? findDoubt(state));
}

function localNotes(): string[] {
	return [
		t('The file contains all data of the cluster, including secrets. Only the current user can read it (0600).'),
		t('The snapshot is added to the catalog only if its SHA-256, structure, members and revision are correct.'),
	];
}

/** Saves and verifies the snapshot in separate steps, so that their errors are distinguishable. */
export function snapshotSteps(state: ClusterState, member: LiveMember, path: string): Step[] {
	const { endpoint, status } = member;
	// A slow disk writes a few MB per second.
	const timeoutMs = 300_000 + status.dbSizeBytes / 2000;
	const verify = verifyStep(state, member, path, timeoutMs);
	if (state.exec) {
		return nodeSnapshotSteps(state, member, path, verify);
	}
	return [
		{
			id: 'snapshot',
			title: t('Save the database of {0}', nameOrId(member)),
			action: { kind: 'etcd', endpoint, memberId: member.id, call: { name: 'snapshot', path } },
			needsOwnResult: true,
			command: etcdctl(state, endpoint, 'snapshot', 'save', ...operands(path)),
			doneWhen: { kind: 'file', question: 'snapshot-saved', path },
			undo: t('Nothing to undo: the cluster is not changed.'),
			canRepeat: true,
			timeoutMs,
		},
		verify,
	];
}

function verifyStep(state: ClusterState, member: LiveMember, path: string, timeoutMs: number): Step {
	const { status } = member;
	const doubt = findSnapshotDoubt(state, member);
	return {
		id: 'verify-snapshot',
		title: t('Verify the snapshot and add it to the catalog'),
		action: {
			kind: 'file',
			operation: 'verify-snapshot',
			path,
			about: {
				cluster: state.name,
				clusterId: state.id,
				member: member.name,
				memberId: member.id,
				etcdVersion: status.version,
				takenAt: state.takenAt,
				atLeastRevision: status.revision,
				endpoints: liveMembers(state).map(each => each.endpoint),
				...(doubt !== undefined && { doubt }),
			},
		},
		command: shellCommand(['quorum', 'inspect', ...operands(path), 'check']),
		postcheck: { kind: 'file', question: 'snapshot-verified', path },
		canRepeat: true,
		timeoutMs,
	};
}

function pruneStep({ id }: ClusterState, folder: string, keep: number): Step {
	return {
		id: 'prune-snapshots',
		title: t('Keep the latest {0} {0|snapshot|snapshots} of this cluster in {1} and delete older ones', keep, folder),
		action: { kind: 'file', operation: 'prune-snapshots', folder, clusterId: id, keep },
		command: shellCommand(['ls', '-t', ...operands(folder)]),
		canRepeat: true,
		timeoutMs: 60_000,
	};
}

/** The named member, or else the latest copy of those that the gate trusts. An alarm counts only if no hashes confirm a copy. */
export function memberToAsk(state: ClusterState, wanted: string | undefined, leaving?: MemberState): LiveMember {
	if (wanted !== undefined) {
		return liveMemberNamed(state, wanted);
	}
	const isDecided = findMajority(state) !== undefined;
	const isSuspect = ({ id }: LiveMember): number => Number(!isDecided && hasCorruptAlarm(state.alarms, id));
	const [member] = findSources(state)
		.filter(each => each !== leaving)
		.sort(
			(a, b) =>
				isSuspect(a) - isSuspect(b) ||
				rankOf(state, a) - rankOf(state, b) ||
				b.status.raftAppliedIndex - a.status.raftAppliedIndex,
		);
	if (!member) {
		throw new ExpectedError(t('No member responds, so no snapshot can be taken.'));
	}
	return member;
}

/** A corrupt leader raises the alarm for a sound member, so no member is above doubt. */
function findCorruptionDoubt(state: ClusterState, member: LiveMember): string | undefined {
	if (hasCorruptAlarm(state.alarms, member.id)) {
		return t('The member has an active CORRUPT alarm. Its data may differ from that of the other members.');
	}
	return state.alarms.some(({ alarm }) => alarm === 'CORRUPT')
		? t('A CORRUPT alarm is active, and the wrong data can also be that of this member. Save a snapshot of each one.')
		: undefined;
}

/**
 * First those whose snapshot can come to this machine, and among them followers, to avoid load on the leader. Then voters whose
 * data can be outdated; learners last.
 */
function rankOf(state: ClusterState, member: LiveMember): number {
	if (liveVoters(state).includes(member)) {
		return (staysOnNode(state, member) ? 2 : 0) + (member === leaderOf(state) ? 1 : 0);
	}
	return member.isLearner ? 5 : 4;
}
