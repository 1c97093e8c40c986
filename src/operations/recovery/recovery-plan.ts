import { t } from '../../base/localize.ts';
import type { Member } from '../../model/facts.ts';
import type { Plan, PlanAccess, PlanCluster, Step } from '../plan.ts';
import { actHostOf, type ActHost } from './act-host.ts';
import { isAssessed, type Assessed, type Assessment } from './assessment.ts';
import { checkStep, isMovable, walBytes } from './check-step.ts';
import { apiServerStep, restartStep, stopApiServersByHandStep, stopControlPlaneStep } from './control-plane-steps.ts';
import { isOfNewCluster, type Decision, type Method, type Way } from './decide.ts';
import {
	backUpStep,
	fenceByHandSteps,
	fenceStep,
	forceSteps,
	healthStep,
	noLeader,
	reapplySteps,
	rejoinSteps,
	runningStep,
	spaceStep,
	startByHandStep,
	startStep,
	stillStoppedStep,
	unlistedReason,
	type LeftOut,
} from './force-plan.ts';
import { rancherOf, rancherPlan } from './rancher-plan.ts';
import { prepareSteps, restorableNotes, restoreRankOf, restoreSteps, type RestorableFile } from './restore-plan.ts';
import { inPart, namesOf } from './step-parts.ts';
import { isHostOf } from './stored-members.ts';
import { unusedMembers } from './unused-members.ts';
import { requiresClientCertificate } from '../../model/flags.ts';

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

/** Creates the plan for a recovery method, or returns the reason why the method cannot be automated. */
export function recoveryPlan(
	way: Way & { readonly kind: Method },
	decision: Decision,
	assessments: readonly Assessment[],
	{ file, restoredId, deliberate, ...order }: PlanOrder,
): Plan | string {
	const addsFlags = way.kind === 'force-new-cluster' || way.kind === 'restore-snapshot';
	const reached = assessments.map(each => {
		const host = actHostOf(each, order.id);
		return {
			name: each.host.name,
			host: addsFlags && typeof host !== 'string' ? (host.runs.ignoresFlags ?? host) : host,
		};
	});
	const hosts = reached.map(({ host }) => host).filter(host => typeof host !== 'string');
	const plan = { ...order, hosts: hosts.map(({ ssh }) => ssh), losses: way.losses };
	if (way.kind === 'stop-new-cluster') {
		const empty = decision.ranking.filter(({ rank }) => isOfNewCluster(rank)).map(({ host }) => host);
		const running = assessments.filter(
			each => isAssessed(each) && each.look?.process && empty.includes(each.host.name),
		);
		const names = running.map(({ host }) => host.name);
		return {
			...plan,
			title: t('Stop the new cluster on {0}', names.join(', ')),
			notes: [...way.reasons, t('Afterwards the recovery continues, and lists what was written to the new cluster.')],
			steps: [
				...fenceByHandSteps(
					reached.flatMap(({ name, host }) =>
						names.includes(name) && typeof host === 'string' ? { name, reason: host, clientUrls: [] } : [],
					),
				),
				...hosts.filter(({ name }) => names.includes(name)).flatMap(host => [fenceStep(host, true), backUpStep(host)]),
			],
		};
	}
	const unlisted = [...decision.unlisted, ...forgottenVoters(file?.members ?? [], assessments, decision)];
	const distribution = rancherOf(assessments);
	if (distribution) {
		return rancherPlan(distribution, way, { ...decision, unlisted }, assessments, { ...order, ...(file && { file }) });
	}
	const left = leftOut(assessments, reached, { ...decision, unlisted }, hosts);
	const notes = [...way.reasons, ...unusedMembers(way, decision, assessments), ...silentMembers(assessments)];
	const assessed = (host: ActHost) => assessments.filter(isAssessed).find(each => each.host.name === host.name);
	const accessTo = (used: readonly ActHost[], hasAuthentication: boolean | undefined) =>
		accessOf(used, assessed, hasAuthentication ?? false, deliberate !== undefined);
	switch (way.kind) {
		case 'start': {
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
					...sound.map(startStep),
					...inPart(
						t('Restart the control plane on {0}', namesOf(withApiServer(sound))),
						withApiServer(sound).map(restartStep),
					),
					...inPart(t('Wait until etcd runs on {0}', namesOf(sound)), sound.map(runningStep)),
					...lastSteps(sound),
				],
			};
		}
		case 'force-new-cluster': {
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
					...checkAll(best, copyBytes, others, others, disk?.database?.sizeBytes ?? 0, false),
					...stopAll(hosts, left, false),
					...inPart(t('Copy the data of {0} and start a new cluster from it', best.name), [
						backUpStep(best),
						...others.map(stillStoppedStep),
						...forceSteps(best),
						...reapply,
						...withApiServer([best]).map(restartStep),
					]),
					...rejoinAll(best, others),
				],
			};
		}
		case 'restore-snapshot': {
			const [first] = hosts.toSorted((a, b) => restoreRankOf(b) - restoreRankOf(a));
			if (!file || !first) {
				return file
					? t('No host supports automatic recovery: {0}', reached.map(({ name }) => reasonFor(name, reached)).join(' '))
					: t('Specify the snapshot file with --snapshot.');
			}
			const others = hosts.filter(host => host !== first);
			const revision = Math.max(0, ...decision.ranking.map(({ rank }) => rank.revision ?? 0));
			const allowsLeader = deliberate !== undefined;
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
						prepareSteps(first, file, order.id, revision),
					),
					...inPart(t('Save a snapshot of the present state'), deliberate ?? []),
					...(file.isKubernetes && withApiServer(hosts).length === 0 ? [stopApiServersByHandStep()] : []),
					...stopAll(hosts, left, allowsLeader),
					...inPart(t('Move the data of {0} aside and start etcd with the restored data', first.name), [
						...others.map(stillStoppedStep),
						...restoreSteps(first),
						...withApiServer([first]).map(restartStep),
					]),
					...rejoinAll(first, others),
				],
			};
		}
	}
}

/**
 * Voters in a snapshot of these hosts that the present data neither lists nor has removed. A member that started empty does not
 * know them, but they may still run.
 */
function forgottenVoters(
	saved: readonly Member[],
	assessments: readonly Assessment[],
	{ comparison, unlisted }: Decision,
): Member[] {
	const isListed = (member: Member) => assessments.some(each => 'ssh' in each.host && isHostOf(each, member));
	const isKnown = ({ id, peerUrls }: Member) =>
		comparison.identity?.removedIds?.includes(id) ||
		unlisted.some(each => each.peerUrls.some(url => peerUrls.includes(url)));
	return saved.some(isListed) ? saved.filter(member => !member.isLearner && !isListed(member) && !isKnown(member)) : [];
}

/** The hosts that cannot be automated, and the voters that have no host in the hosts file. */
function leftOut(
	assessments: readonly Assessment[],
	reached: readonly Reached[],
	{ unlisted, comparison }: Decision,
	hosts: readonly ActHost[],
): LeftOut[] {
	const urlsOf = (members: readonly Member[]) =>
		members.flatMap(({ clientUrls }) => clientUrls).filter(url => !hosts.some(({ clientUrl }) => clientUrl === url));
	const listed = assessments
		.filter((each, index) => typeof reached[index]?.host === 'string' && 'ssh' in each.host)
		.map(each => ({
			name: each.host.name,
			reason: isAssessed(each) ? reasonFor(each.host.name, reached) : undefined,
			clientUrls: urlsOf(comparison.members.filter(member => isHostOf(each, member))),
		}));
	const others = unlisted
		.filter(({ name }) => !listed.some(each => each.name === name))
		.map(member => ({ name: member.name, reason: unlistedReason(member.name), clientUrls: urlsOf([member]) }));
	return [...listed, ...others];
}

function silentMembers(assessments: readonly Assessment[]): string[] {
	return assessments
		.filter(isAssessed)
		.filter(({ look, hasLeader }) => look?.process && hasLeader === undefined)
		.map(({ host }) => t('etcd on {0} runs, but does not respond, or the host has neither curl nor wget.', host.name));
}

function accessOf(
	hosts: readonly ActHost[],
	assessed: (host: ActHost) => Assessed | undefined,
	hasAuthentication: boolean,
	allowsLeader: boolean,
): PlanAccess {
	const running = hosts.filter(host => assessed(host)?.hasLeader !== undefined).map(({ clientUrl }) => clientUrl);
	const verifiesClients = ({ clientUrl, look: { flags } }: ActHost) =>
		clientUrl.startsWith('https:') && requiresClientCertificate(flags);
	if (hosts.some(verifiesClients)) {
		return { running, allowsLeader, requires: 'certificate' };
	}
	return hasAuthentication ? { running, allowsLeader, requires: 'identity' } : { running, allowsLeader };
}

/** The other members receive a database of `databaseBytes`. The data of `cleared` is moved aside. */
function checkAll(
	first: ActHost,
	firstBytes: number,
	others: readonly ActHost[],
	cleared: readonly ActHost[],
	databaseBytes: number,
	allowsLeader: boolean,
): Step[] {
	const check = (host: ActHost, bytes: number) =>
		checkStep(host, Math.ceil(bytes), [
			...(allowsLeader ? [] : [noLeader(host)]),
			...(cleared.includes(host) ? [isMovable(host)] : []),
		]);
	return inPart(t('Check programs, disk space and permissions on {0}', namesOf([first, ...others])), [
		check(first, firstBytes),
		...others.map(host => check(host, databaseBytes * 1.1 + walBytes)),
	]);
}

/** Stops the API servers, then etcd. */
function stopAll(hosts: readonly ActHost[], left: readonly LeftOut[], allowsLeader: boolean): Step[] {
	const stopControlPlane = (host: ActHost): Step =>
		allowsLeader ? stopControlPlaneStep(host) : { ...stopControlPlaneStep(host), precheck: noLeader(host) };
	const controlPlanes = withApiServer(hosts);
	return [
		...fenceByHandSteps(left),
		...inPart(t('Stop the control plane on {0}', namesOf(controlPlanes)), controlPlanes.map(stopControlPlane)),
		...inPart(
			t('Stop etcd on {0}', namesOf(hosts)),
			hosts.map(host => fenceStep(host, allowsLeader)),
		),
	];
}

/** The API server of a host uses the member on that host, so it starts when that member is a voter. */
function rejoinAll(first: ActHost, others: readonly ActHost[]): Step[] {
	const all = [first, ...others];
	return [
		...others.flatMap((host, index) =>
			inPart(t('Move the data of {0} aside and rejoin it with the data of {1}', host.name, first.name), [
				...rejoinSteps(host, all.slice(0, index + 1)),
				...withApiServer([host]).map(restartStep),
			]),
		),
		...lastSteps(all),
	];
}

function lastSteps(hosts: readonly ActHost[]): Step[] {
	const [first] = hosts;
	return inPart(t('Check all members, their data and the API servers'), [
		...(first ? [healthStep(first, hosts), spaceStep(first, hosts)] : []),
		...withApiServer(hosts).map(apiServerStep),
	]);
}

function withApiServer(hosts: readonly ActHost[]): ActHost[] {
	return hosts.filter(({ look }) => look.hasApiServer);
}

function isSound(name: string, { ranking }: Decision): boolean {
	return ranking.some(
		({ host, rank }) => host === name && rank.obstacles.every(({ kind }) => kind === 'being-written'),
	);
}

interface Reached {
	readonly name: string;
	/** The host, or why it cannot be automated. */
	readonly host: ActHost | string;
}

function reasonFor(name: string | undefined, reached: readonly Reached[]): string {
	return reached.flatMap(each => (each.name === name && typeof each.host === 'string' ? [each.host] : []))[0] ?? '';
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
