import { formatBytes } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { fitsAfterDefragmentation } from '../../etcd/analysis/space.ts';
import type { Alarm } from '../../model/facts.ts';
import { applyFlags, setFlags } from '../../procedures/set-flags.ts';
import { isManaged } from '../../procedures/vendor.ts';
import { t } from '../../base/localize.ts';
import {
	assertQuorum,
	liveVoters,
	memberNamed,
	nameOrId,
	voters,
	type ClusterState,
	type LiveMember,
} from '../cluster-state.ts';
import { passGate } from '../gate/gate.ts';
import { findMajority, membersOf } from '../gate/source.ts';
import { knownAlarms } from '../known-alarms.ts';
import type { Plan, Step } from '../plan.ts';
import { stillSaved } from '../premises.ts';
import { installationIn, instructionsOf, targetOf } from './by-installation.ts';
import { compactionLoss, compactionNotes, compactStep, newestRevision } from './compact.ts';
import { defragmentationNotes, defragmentSteps, gainsSpace, membersToDefragment } from './defragment.ts';
import { disarmSteps, othersNote } from './disarm-steps.ts';
import { nodeSnapshotNotes } from './node-snapshot.ts';
import { beforeInterruption, needsEveryVoter, ofMember, planFor, settleMs } from './parts.ts';
import { memberToAsk, snapshotSteps } from './snapshot.ts';

/** Disarms active alarms of one kind, optionally of one member only. */
export function disarmPlan(state: ClusterState, alarm: Alarm['alarm'], wanted?: string): Plan {
	assertQuorum(state);
	const memberId = wanted === undefined ? undefined : memberNamed(state, wanted).id;
	const raised = state.alarms.filter(each => each.alarm === alarm && (memberId ?? each.memberId) === each.memberId);
	if (raised.length === 0) {
		throw new ExpectedError(t('Alarm {0} is not active.', alarm));
	}
	const majority = findMajority(state);
	const isAllSame =
		majority !== undefined &&
		voters(state).every(voter => membersOf(state, majority).some(({ id }) => id === voter.id));
	// Clients can read and write again afterward, so the CORRUPT alarm stays until the members agree.
	return planFor(state, alarm === 'CORRUPT' ? 'disarm-corrupt' : 'disarm', {
		title: t('Disarm the {0} alarm', alarm),
		notes: [
			...(alarm === 'NOSPACE'
				? [t('A member that is still over its quota raises the alarm again at the next write. Free space first.')]
				: []),
			...(alarm === 'CORRUPT' && isAllSame ? [t('All voters have the same data now.')] : []),
			...othersNote(state, raised),
		],
		steps: disarmSteps(state, raised),
		losses:
			alarm === 'CORRUPT' && !isAllSame
				? [
						t(
							'This alarm means that the data of a member differs, and Quorum could not compare all members. If you disarm it, clients can read wrong data.',
						),
					]
				: [],
	});
}

export interface NospaceOptions {
	readonly snapshotPath: string;
	/** The new quota; if undefined, it is not changed, because compaction frees enough space. */
	readonly quotaBytes?: number;
	/** Also frees space before there is an alarm. */
	readonly isEarly?: boolean;
	/** Location of a member's quota setting: `etcd.yaml:34`. */
	placeOf(member: LiveMember): string | undefined;
}

/** Source: etcd's documentation advises against more than 8 GiB. */
const largestQuotaBytes = 8 * 1024 ** 3;

/** Whether free pages are not enough, so that old revisions must be deleted too. */
export function mustCompact(state: ClusterState): boolean {
	return liveVoters(state).some(
		({ status, quotaBytes }) => !fitsAfterDefragmentation(status.dbSizeInUseBytes, quotaBytes),
	);
}

/** Whether the data fills the quota, or there is neither an alarm to disarm nor space to gain. */
export function isQuotaTheWay(state: ClusterState): boolean {
	const hasAlarm = state.alarms.some(({ alarm }) => alarm === 'NOSPACE');
	return mustCompact(state) || (!hasAlarm && !liveVoters(state).some(gainsSpace));
}

/** Resolves NOSPACE: saves a snapshot, compacts if necessary, defragments, and then disarms the alarm. */
export function nospacePlan(state: ClusterState, options: NospaceOptions): Plan {
	const raised = knownAlarms(state).filter(({ alarm }) => alarm === 'NOSPACE');
	if (raised.length === 0 && options.isEarly !== true) {
		throw new ExpectedError(t('Alarm {0} is not active.', 'NOSPACE'));
	}
	const { quotaBytes } = options;
	passGate(state, 'nospace', resolveCommand(quotaBytes));
	const members = membersToDefragment(state, []);
	const revision = mustCompact(state) ? newestRevision(state) : undefined;
	if (quotaBytes !== undefined) {
		demandLarger(members, quotaBytes);
	}
	// A compaction frees pages on every member.
	const fragmented = revision === undefined ? members.filter(gainsSpace) : members;
	const skipped = members.filter(member => !fragmented.includes(member)).map(nameOrId);
	if (fragmented.length === 0 && raised.length === 0 && quotaBytes === undefined) {
		throw new ExpectedError(t('No member has enough free pages to gain space. {0}', members.map(usage).join(' ')));
	}
	const source = memberToAsk(state, undefined);
	const saving = snapshotSteps(state, source, options.snapshotPath);
	return planFor(state, 'nospace', {
		title: raised.length === 0 ? t('Free space') : t('Free space and disarm the NOSPACE alarm'),
		notes: [
			...nodeSnapshotNotes(state, source),
			...members.map(usage),
			...(skipped.length === 0
				? []
				: [t('Not defragmented, because there is little to gain: {0}.', skipped.join(', '))]),
			...(fragmented.length === 0 ? [] : defragmentationNotes(state, fragmented)),
			...(quotaBytes !== undefined && needsEveryVoter(state)
				? [t('The cluster has no redundancy, so it is unavailable while a member restarts with the new quota.')]
				: []),
			...(revision === undefined ? [] : compactionNotes(revision, revision)),
			...othersNote(state, raised),
			...(quotaBytes !== undefined && quotaBytes > largestQuotaBytes
				? [t('etcd recommends a space quota of at most {0}.', formatBytes(largestQuotaBytes))]
				: []),
		],
		steps: [
			...saving,
			...(revision === undefined ? [] : [{ ...compactStep(state, revision), reliesOn: stillSaved(saving) }]),
			...defragmentSteps(state, fragmented),
			...(quotaBytes === undefined ? [] : members.map(member => quotaStep(state, member, quotaBytes, options))),
			...disarmSteps(state, raised),
		],
		losses: revision === undefined ? [] : [compactionLoss(revision)],
	});
}

function resolveCommand(quotaBytes: number | undefined): string[] {
	return ['alarm', 'resolve', ...(quotaBytes === undefined ? [] : ['--quota', String(quotaBytes)])];
}

function usage(member: LiveMember): string {
	const { dbSizeBytes, dbSizeInUseBytes } = member.status;
	const quota = member.quotaBytes === undefined ? t('unknown') : formatBytes(member.quotaBytes);
	return t(
		'{0}: database size {1}, in use {2}, space quota {3}.',
		nameOrId(member),
		formatBytes(dbSizeBytes),
		formatBytes(dbSizeInUseBytes),
		quota,
	);
}

function demandLarger(members: readonly LiveMember[], quotaBytes: number): void {
	const larger = members.find(member => (member.quotaBytes ?? 0) > quotaBytes);
	if (larger) {
		throw new ExpectedError(
			t('{0} already has a larger space quota ({1}).', nameOrId(larger), formatBytes(larger.quotaBytes ?? 0)),
		);
	}
}

/** A manual step, because the file is on the member's host. The postcheck detects when the quota is active, if etcd reports it. */
export function quotaStep(
	state: ClusterState,
	member: LiveMember,
	quotaBytes: number,
	{ placeOf }: Pick<NospaceOptions, 'placeOf'>,
): Step {
	const inForce =
		member.quotaBytes === undefined ? undefined : ofMember(member, { name: 'quota-at-least', bytes: quotaBytes });
	const isHealthy = ofMember(member, { name: 'healthy', despite: ['NOSPACE'] });
	const flag = `--quota-backend-bytes=${quotaBytes}`;
	return {
		id: `quota-${member.id}`,
		title: t('Raise the space quota of {0} to {1}', nameOrId(member), formatBytes(quotaBytes)),
		action: {
			kind: 'manual',
			instructions: [
				...quotaInstructions(state, member, flag, placeOf(member)),
				t('Wait until {0} is healthy before you change the next member.', nameOrId(member)),
				t('All members must have the same space quota.'),
				...(inForce
					? []
					: [
							t(
								'{0} does not report its space quota, so the plan cannot check the change. If its quota is already larger, keep it.',
								nameOrId(member),
							),
						]),
			],
		},
		command: '',
		...(inForce && { doneWhen: inForce }),
		precheck: { kind: 'all', conditions: beforeInterruption(state, member) },
		postcheck: inForce ? { kind: 'all', conditions: [inForce, isHealthy] } : isHealthy,
		undo: t('Restore the previous quota in the same file.'),
		canRepeat: true,
		timeoutMs: settleMs,
	};
}

/** An installation that manages etcd overwrites its files, so `place` does not help there. */
function quotaInstructions(state: ClusterState, member: LiveMember, flag: string, place: string | undefined): string[] {
	const [installation, name] = [installationIn(state), nameOrId(member)];
	if (isManaged(installation) || (installation.kind !== 'unknown' && place === undefined)) {
		return instructionsOf(setFlags(installation, targetOf(state, member), { setFlags: [flag] }));
	}
	return [
		place === undefined
			? t(
					'On the host of {0}, set {1} in the etcd configuration. With kubeadm, this is /etc/kubernetes/manifests/etcd.yaml.',
					name,
					flag,
				)
			: t('Set {1} in {2}, and copy the file to the host of {0}.', name, flag, place),
		...(installation.kind === 'unknown'
			? [t('The change takes effect when etcd restarts; a static pod restarts automatically.')]
			: instructionsOf(applyFlags(installation, targetOf(state, member)))),
	];
}
