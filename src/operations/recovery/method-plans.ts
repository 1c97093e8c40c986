import { t } from '../../base/localize.ts';
import { stillSaved } from '../premises.ts';
import { canStart } from '../../storage/analysis/disk-comparison.ts';
import type { Plan, PlanAccess, PlanCluster, Step } from '../plan.ts';
import type { ActHost } from './act-host.ts';
import { otherApiServerSteps } from '../api-servers.ts';
import { corruptAlarmsOf, isAssessed, type Assessed, type Assessment } from './assessment.ts';
import { walBytes } from './check-step.ts';
import { restartStep } from './control-plane-steps.ts';
import { isOfNewCluster, type Decision, type Way } from './decide.ts';
import {
	backUpStep,
	disarmCorruptSteps,
	fenceByHandSteps,
	fenceStep,
	forceSteps,
	reapplySteps,
	runningStep,
	startByHandStep,
	startStep,
	stillLeftOut,
	stillStoppedStep,
	type LeftOut,
} from './force-plan.ts';
import { prepareSteps, restorableNotes, restoreRankOf, restoreSteps, type RestorableFile } from './restore-plan.ts';
import { allUnchanged, withSameMember, type Reading } from './changes/readings.ts';
import { inPart, namesOf } from './step-parts.ts';
import { reasonFor, type Reached } from './left-out.ts';
import { checkAll, lastSteps, rejoinAll, stopAll, withApiServer } from './phases.ts';

export interface PlanOrder {
	readonly id: string;
	readonly createdAt: number;
	readonly cluster: PlanCluster;
	readonly file?: RestorableFile;
	/** Set if the user asked for a restore whether the cluster has quorum or not: the steps that save its present state. */
	readonly deliberate?: readonly Step[];
	/** The cluster ID after a restore on a member with this peer URL. */
	restoredId(peerUrl: string): string;
}

/** What the plans that start etcd have in common. */
export interface Situation {
	readonly plan: Omit<Plan, 'title' | 'notes' | 'steps'>;
	readonly assessments: readonly Assessment[];
	readonly reached: readonly Reached[];
	/** The hosts that the plan can change. */
	readonly hosts: readonly ActHost[];
	readonly left: readonly LeftOut[];
	readonly readings: readonly Reading[];
	readonly notes: readonly string[];
	readonly assessed: (host: ActHost) => Assessed | undefined;
	readonly accessTo: (used: readonly ActHost[], hasAuthentication: boolean | undefined) => PlanAccess;
}

/** The hosts that lost their data, and run a new cluster. */
export function runningNewClusters({ ranking }: Decision, assessments: readonly Assessment[]): string[] {
	const empty = ranking.filter(({ rank }) => isOfNewCluster(rank)).map(({ host }) => host);
	const running = assessments.filter(each => isAssessed(each) && each.look?.process && empty.includes(each.host.name));
	return running.map(({ host }) => host.name);
}

export function planStop(
	way: Way,
	decision: Decision,
	assessments: readonly Assessment[],
	reached: readonly Reached[],
	hosts: readonly ActHost[],
	readings: readonly Reading[],
): Pick<Plan, 'title' | 'notes' | 'steps'> {
	const names = runningNewClusters(decision, assessments);
	return {
		title: t('Stop the new cluster on {0}', names.join(', ')),
		notes: [...way.reasons, t('Afterwards the recovery continues, and lists what was written to the new cluster.')],
		steps: [
			...fenceByHandSteps(
				reached.flatMap(({ name, host }) =>
					names.includes(name) && typeof host === 'string' ? { name, reason: host, clientUrls: [] } : [],
				),
			),
			...hosts
				.filter(({ name }) => names.includes(name))
				.flatMap(host => [withSameMember(fenceStep(host, true), readings, host.name), backUpStep(host)]),
		],
	};
}

export function planStart(
	{ plan, reached, hosts, readings, notes, assessed, accessTo }: Situation,
	decision: Decision,
): Plan {
	const sound = hosts.filter(({ name }) => isSound(name, decision));
	const byHand = reached.filter(({ name, host }) => typeof host === 'string' && isSound(name, decision));
	return {
		...plan,
		title: t('Start the members that are down'),
		access: accessTo(
			sound,
			sound.some(host => assessed(host)?.disk?.database?.auth.enabled),
		),
		notes,
		steps: [
			...byHand.map(({ name }) => startByHandStep(name, reasonFor(name, reached))),
			...sound.map(host => withSameMember(startStep(host), readings, host.name)),
			...inPart(
				t('Restart the control plane on {0}', namesOf(withApiServer(sound))),
				withApiServer(sound).map(restartStep),
			),
			...inPart(t('Wait until etcd runs on {0}', namesOf(sound)), sound.map(runningStep)),
			...lastSteps(sound),
		],
	};
}

/** Returns the reason if the method cannot be automated. */
export function planNewCluster(
	{ plan, assessments, reached, hosts, left, readings, notes, assessed, accessTo }: Situation,
	way: Way,
): Plan | string {
	const best = hosts.find(({ name }) => name === way.from);
	if (!best) {
		return t(
			'The best files are on {0}, which does not support automatic recovery: {1}',
			way.from ?? '',
			reasonFor(way.from, reached),
		);
	}
	const { disk, data } = assessed(best) ?? {};
	const reapply = disk ? reapplySteps(best, disk) : [];
	const others = hosts.filter(host => host !== best);
	const { stopsLeader = false } = way;
	const reliesOn = [...allUnchanged(readings, best.name, 'changes'), ...stillLeftOut(left, stopsLeader, best)];
	const copyBytes = (data?.files ?? []).reduce((sum, { bytes }) => sum + bytes, 0) * 1.1;
	return {
		...plan,
		title: t('Start a new cluster from {0} and rejoin the other members', best.name),
		access: accessTo(hosts, disk?.database?.auth.enabled),
		notes: [
			...notes,
			...(reapply.length > 0 ? [t('Entries that are only in the log of {0} are written again.', best.name)] : []),
			...afterwards(left, hosts),
		],
		steps: [
			...checkAll(best, copyBytes, others, others, disk?.database?.sizeBytes ?? 0, stopsLeader),
			...otherApiServerSteps(assessments, hosts, left),
			...stopAll(hosts, left, stopsLeader),
			...inPart(t('Copy the data of {0} and start a new cluster from it', best.name), [
				backUpStep(best),
				...others.map(stillStoppedStep),
				...forceSteps(best, reliesOn, others),
				...disarmCorruptSteps(best, corruptAlarmsOf(assessments)),
				...reapply,
				...withApiServer([best]).map(restartStep),
			]),
			...rejoinAll(best, others, readings, disk?.database?.revision ?? 0),
		],
	};
}

/** Returns the reason if the method cannot be automated. */
export function planRestore(
	{ plan, assessments, reached, hosts, left, readings, notes, accessTo }: Situation,
	decision: Decision,
	{ file, restoredId, deliberate }: PlanOrder,
): Plan | string {
	const [first] = hosts.toSorted((a, b) => restoreRankOf(b) - restoreRankOf(a));
	if (!file || !first) {
		return file
			? t('No host supports automatic recovery: {0}', reached.map(({ name }) => reasonFor(name, reached)).join(' '))
			: t('Specify the snapshot file with --snapshot.');
	}
	const others = hosts.filter(host => host !== first);
	const revision = Math.max(0, ...decision.ranking.map(({ rank }) => rank.revision ?? 0));
	const allowsLeader = deliberate !== undefined;
	const reliesOn = [
		...allUnchanged(readings, first.name, 'moves'),
		...stillLeftOut(left, allowsLeader, first),
		...stillSaved(deliberate ?? []),
	];
	return {
		...plan,
		restoredId: restoredId(first.peerUrl),
		title: t('Restore a snapshot on {0} and rejoin the other members', first.name),
		access: accessTo(hosts, file.hasAuthentication),
		notes: [...restorableNotes(file), ...notes, ...afterwards(left, hosts)],
		steps: [
			...checkAll(first, file.bytes * 2.2 + walBytes, others, hosts, file.bytes, allowsLeader),
			...inPart(
				t('Restore the snapshot to a new folder on {0}', first.name),
				prepareSteps(first, file, plan.id, revision),
			),
			...inPart(t('Save a snapshot of the present state'), deliberate ?? []),
			...otherApiServerSteps(assessments, hosts, left, file.isKubernetes),
			...stopAll(hosts, left, allowsLeader),
			...inPart(t('Move the data of {0} aside and start etcd with the restored data', first.name), [
				...others.map(stillStoppedStep),
				...restoreSteps(first, reliesOn, others),
				...disarmCorruptSteps(first, file.corruptIds ?? []),
				...withApiServer([first]).map(restartStep),
			]),
			...rejoinAll(first, others, readings, file.revision),
		],
	};
}

export function isSound(name: string, { ranking }: Decision): boolean {
	return ranking.some(({ host, rank }) => host === name && canStart(rank));
}

function afterwards(left: readonly LeftOut[], hosts: readonly ActHost[]): string[] {
	return [
		t('After the recovery, restart the kubelet on the other nodes. Its caches can be newer than the data.'),
		...(left.length > 0
			? [t('Not part of this plan: {0}. It ends with the commands that join them again.', namesOf(left))]
			: []),
		t(
			'Copies stay on the hosts until you delete them: {0}.',
			[...new Set(hosts.flatMap(({ kept, runs, wal }) => [kept, runs.folder, ...(wal ? [wal.kept] : [])]))].join(', '),
		),
	];
}
