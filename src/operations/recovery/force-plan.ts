import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import type { Condition, Premise, SshCondition, Step } from '../plan.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { hostPathOf } from '../../base/host-paths.ts';
import { isHttp } from '../../base/hosts.ts';
import { noOpenPeerScript } from '../../host/peer-ports.ts';
import { etcdctl, promoteByUrl } from '../etcdctl.ts';
import type { ActHost } from './act-host.ts';
import { kubeletRestart } from './control-plane-steps.ts';
import {
	backUp,
	clearMember,
	hasRoomForCopy,
	isBackedUp,
	isCleared,
	isRunning,
	notRunning,
	runsUnforced,
} from './data-scripts.ts';
import { sh } from './host-script.ts';
import { leaderArguments, noLeaderScript, manifestFolder } from './look.ts';
import {
	allOf,
	commandMs,
	condition,
	copyMs,
	etcdCondition,
	namesOf,
	noAction,
	onHost,
	startMs,
} from './step-parts.ts';

/** Stops the plan if the cluster has regained quorum since the hosts were inspected. The inspection has waited for an election. */
export function noLeader(host: ActHost): SshCondition {
	return condition(
		host,
		sh(noLeaderScript, ...leaderArguments(host.look)),
		t('etcd on {0} has no leader, or does not respond.', host.name),
		t('etcd on {0} has a leader: the cluster has quorum, there is nothing to recover.', host.name),
	);
}

function running(host: ActHost): SshCondition {
	return condition(
		host,
		isRunning(host.dataDir),
		t('etcd is running on {0}.', host.name),
		t('etcd is not running on {0}.', host.name),
	);
}

/** The result of a start: etcd runs, and the conditions hold. A kubelet that does not start it is restarted. */
export function onceRunning(host: ActHost, ...conditions: readonly Condition[]): Pick<Step, 'postcheck' | 'ifStuck'> {
	const postcheck = allOf(running(host), ...conditions);
	return host.runs.hasKubelet ? { postcheck, ifStuck: kubeletRestart(host, running(host)) } : { postcheck };
}

/** Stops etcd and prevents its start. */
export function fenceStep(host: ActHost, allowsLeader = false): Step {
	const fenced = condition(
		host,
		host.runs.isFenced,
		t('etcd is stopped on {0} and cannot start.', host.name),
		t('etcd is still running on {0}, or could start again.', host.name),
	);
	return {
		id: `fence-${host.name}`,
		title: t('Stop etcd on {0} and prevent it from starting', host.name),
		...onHost(host, host.runs.fence),
		doneWhen: fenced,
		...(!allowsLeader && { precheck: noLeader(host) }),
		postcheck: fenced,
		undo: host.hasData ? t('On {0}: {1}', host.name, host.runs.unfence) : keepStopped(host.name),
		canRepeat: true,
		timeoutMs: startMs,
	};
}

export function keepStopped(name: string): string {
	return t('Keep {0} stopped: it has no data, and can start a second, empty cluster.', name);
}

export function isStopped(host: ActHost): SshCondition {
	return condition(
		host,
		notRunning(host.dataDir),
		t('etcd is not running on {0}.', host.name),
		t('etcd is running on {0}. Its data is not changed.', host.name),
	);
}

export function backUpStep(host: ActHost): Step {
	const folder = `${host.kept}/backup`;
	return {
		id: `back-up-${host.name}`,
		title: t('Copy the data of {0} and verify the copy', host.name),
		...onHost(host, backUp(host, folder)),
		doneWhen: condition(
			host,
			isBackedUp(folder),
			t('The copy on {0} is complete.', host.name),
			t('There is no complete copy on {0} yet.', host.name),
		),
		precheck: condition(
			host,
			hasRoomForCopy(host),
			t('The disk of {0} has enough space for the copy.', host.name),
			t('The disk of {0} does not have enough space for a copy of its data. Free disk space first.', host.name),
		),
		leaves: condition(
			host,
			sh('[ -e "$1/SHA256SUMS" ]', folder),
			t('The copy is still on {0}.', host.name),
			t('the copy that this plan made on {0} is gone.', host.name),
		),
		undo: t('Delete {0} on {1}.', folder, host.name),
		canRepeat: true,
		timeoutMs: copyMs,
	};
}

/** Checked directly before the recovery, because etcd may have been started again. */
export function stillStoppedStep(host: ActHost): Step {
	return {
		id: `still-stopped-${host.name}`,
		title: t('Check that etcd is still stopped on {0}', host.name),
		...onHost(host, notRunning(host.dataDir)),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** A member that a plan cannot stop. */
export interface LeftOut {
	readonly name: string;
	/** Undefined if its host is not reachable. */
	readonly reason: string | undefined;
	readonly clientUrls: readonly string[];
	readonly peerUrls?: readonly string[];
}

/** Prevents that hosts that cannot be automated rejoin with old data. One step for all, so that the plan stops once. */
export function fenceByHandSteps(left: readonly LeftOut[], from?: ActHost): Step[] {
	const [silent, ...more] = silenceOf(left, from);
	const step: Step = {
		id: `fence-by-hand-${left.map(({ name }) => name).join('+')}`,
		title: t('Make sure that etcd cannot start on {0}', namesOf(left)),
		action: {
			kind: 'manual',
			instructions: [
				...left.map(({ name, reason }) =>
					reason === undefined
						? t('{0} is not reachable. Make sure that it is switched off, or that etcd cannot start on it.', name)
						: t('{0} Stop etcd on this host, and make sure that it cannot start.', reason),
				),
				t('If an API server runs on such a host, stop that too.'),
				t('If the host comes back with the old cluster, clients can write to both clusters.'),
			],
		},
		command: '',
		...(silent && { postcheck: more.length > 0 ? allOf(silent, ...more) : silent }),
		undo: t(
			'If you have stopped etcd or an API server on {0}, start it again. Do not start an etcd without data.',
			namesOf(left),
		),
		canRepeat: true,
		timeoutMs: 15_000,
	};
	return left.length === 0 ? [] : [step];
}

/** The members that a plan cannot stop have not formed the old cluster again, and stay down once the user has stopped them. */
export function stillLeftOut(left: readonly LeftOut[], allowsLeader: boolean, from: ActHost): Premise[] {
	const clientUrls = left.flatMap(each => each.clientUrls);
	return [
		...(allowsLeader || clientUrls.length === 0
			? []
			: [{ condition: etcdCondition(clientUrls, { name: 'no-leader' }) }]),
		...silenceOf(left, from).map((silent): Premise => ({ condition: silent, early: 'never' })),
	];
}

/** A firewall can hide the client port of a running member, and its peer port from all but the other members. */
function silenceOf(left: readonly LeftOut[], from: ActHost | undefined): Condition[] {
	const peerUrls = left.flatMap(each => each.peerUrls ?? []).filter(isHttp);
	const urls = [...left.flatMap(each => each.clientUrls), ...peerUrls];
	const conditions: Condition[] = urls.length > 0 ? [etcdCondition(urls, { name: 'silent' })] : [];
	if (from && peerUrls.length > 0) {
		const holds = t('No other member responds to {0}.', from.name);
		const fails = t('etcd still responds to {0} at this peer URL. Stop it:', from.name);
		conditions.push(condition(from, sh(noOpenPeerScript, ...peerUrls), holds, fails));
	}
	return conditions;
}

export function unlistedReason(name: string): string {
	return forFrontEnd({
		commandLine: t('{0} is a voter of this cluster, but the hosts file has no SSH connection to it.', name),
		editor: t('{0} is a voter of this cluster, but Quorum has no SSH connection to it.', name),
	});
}

/** Starts the member as a single-member cluster. The flag is removed even if the connection is lost. */
export function forceSteps(host: ActHost, reliesOn: readonly Premise[], others: readonly ActHost[]): Step[] {
	const unforced = condition(
		host,
		runsUnforced(host.dataDir),
		t('etcd is running on {0} without --force-new-cluster.', host.name),
		t('etcd is not running on {0} yet, or still runs with --force-new-cluster.', host.name),
	);
	// A repeated step cannot compare the log, which its first attempt may have changed.
	const hasFiles = condition(
		host,
		sh('[ -s "$1/member/snap/db" ]', host.dataDir),
		t('{0} has its database.', host.name),
		t('The database or the WAL of {0} is gone.', host.name),
	);
	const serves = etcdCondition([host.clientUrl], { name: 'healthy', despite: ['NOSPACE', 'CORRUPT'] });
	return [
		{
			id: `force-${host.name}`,
			needsOwnResult: true,
			title: t('Start a new cluster from the data of {0}', host.name),
			...onHost(host, host.runs.force),
			reliesOn,
			doneWhen: unforced,
			precheck: allOf(hasFiles, ...others.map(isStopped)),
			...onceRunning(host, serves),
			undo: t('Stop etcd on {0}, then restore the manifest and the copy of the data.', host.name),
			canRepeat: true,
			timeoutMs: startMs,
		},
		{
			id: `release-${host.name}`,
			title: t('Remove --force-new-cluster on {0}', host.name),
			...onHost(host, host.runs.release),
			doneWhen: unforced,
			...onceRunning(host, unforced),
			canRepeat: true,
			timeoutMs: startMs,
		},
		{
			id: `alone-${host.name}`,
			title: t('Wait until {0} is healthy as a single-member cluster', host.name),
			...onHost(host, host.runs.isStarted),
			...onceRunning(host, serves),
			canRepeat: true,
			timeoutMs: startMs,
		},
	];
}

/** A CORRUPT alarm is stored with the data and blocks all requests. A single member differs from no other one. */
export function disarmCorruptSteps(host: ActHost, memberIds: readonly string[]): Step[] {
	return memberIds.map(memberId => {
		const isGone = etcdCondition([host.clientUrl], { name: 'no-alarm', alarm: 'CORRUPT', memberId });
		return {
			id: `disarm-${memberId}-CORRUPT`,
			title: t('Disarm the {0} alarm of {1}', 'CORRUPT', memberId),
			action: { kind: 'etcd', endpoint: host.clientUrl, call: { name: 'disarm', memberId, alarm: 'CORRUPT' } },
			command: etcdctlOn(host, [host.clientUrl], 'alarm', 'disarm'),
			doneWhen: isGone,
			postcheck: isGone,
			canRepeat: true,
			timeoutMs: commandMs,
		};
	});
}

/** Resends entries that are only in the log. `disk` is a local copy. */
export function reapplySteps(host: ActHost, { document, log, database }: MemberDisk): Step[] {
	const applied = database?.consistentIndex ?? 0;
	const after = Math.max(log?.commitIndex ?? 0, applied);
	// Each entry after the database's index changes at most one revision.
	const revision = (database?.revision ?? 0) + after - applied;
	return (log?.uncommitted.count ?? 0) === 0
		? []
		: [
				{
					id: `reapply-${host.name}`,
					title: t('Write the uncommitted entries of {0} again', host.name),
					action: {
						kind: 'etcd',
						endpoint: host.clientUrl,
						call: { name: 'reapply', path: document, after, revision },
					},
					command: `quorum inspect ${shellCommand([document])} wal`,
					canRepeat: true,
					timeoutMs: commandMs,
				},
			];
}

/** `others` must be stopped, too. */
export function clearStep(host: ActHost, reliesOn: readonly Premise[], others: readonly ActHost[] = []): Step {
	const movesBack = [[`${host.kept}/moved-member`, `${host.dataDir}/member`]];
	if (host.wal) {
		movesBack.push([host.wal.kept, host.wal.dir]);
	}
	return {
		id: `clear-${host.name}`,
		title: t('Move the old data of {0} aside', host.name),
		...onHost(host, clearMember(host, host.kept)),
		doneWhen: condition(
			host,
			isCleared(host.kept),
			t('The old data of {0} is moved aside.', host.name),
			t('The old data of {0} is still in place.', host.name),
		),
		reliesOn,
		precheck: allOf(...[host, ...others].map(isStopped)),
		undo: t('On {0}: {1}', host.name, movesBack.map(paths => shellCommand(['mv', '-T', ...paths])).join(' && ')),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Adds a member with an empty data directory as a learner, then promotes it. */
export function rejoinSteps(host: ActHost, present: readonly ActHost[], reliesOn: readonly Premise[]): Step[] {
	const endpoints = present.map(({ clientUrl }) => clientUrl);
	const [endpoint = ''] = endpoints;
	const member = { peerUrl: host.peerUrl };
	const initial = [...present, host].map(({ memberName, peerUrl }) => `${memberName}=${peerUrl}`).join(',');
	const flags = { 'initial-cluster': initial, 'initial-cluster-state': 'existing' };
	const joined = condition(
		host,
		host.runs.isJoined(flags),
		t('etcd on {0} is configured to join the new cluster.', host.name),
		t('etcd on {0} is not configured to join the new cluster yet.', host.name),
	);
	const caughtUp = etcdCondition(endpoints, { name: 'caught-up', member, ratio: 0.95 });
	return [
		clearStep(host, reliesOn),
		{
			id: `add-${host.name}`,
			title: t('Add {0} as a learner', host.memberName),
			action: { kind: 'etcd', endpoint, call: { name: 'member-add', peerUrls: [host.peerUrl], isLearner: true } },
			needsOwnResult: true,
			command: etcdctlOn(
				host,
				[endpoint],
				'member',
				'add',
				host.memberName,
				'--learner',
				`--peer-urls=${host.peerUrl}`,
			),
			doneWhen: etcdCondition(endpoints, { name: 'member-listed', member }),
			precheck: etcdCondition(endpoints, { name: 'healthy', despite: ['NOSPACE'] }),
			postcheck: etcdCondition(endpoints, { name: 'member-listed', member }),
			canRepeat: false,
			timeoutMs: commandMs,
		},
		{
			id: `start-${host.name}`,
			title: t('Start etcd on {0}', host.name),
			...onHost(host, host.runs.join(flags)),
			doneWhen: joined,
			...onceRunning(host, caughtUp),
			canRepeat: true,
			timeoutMs: copyMs,
		},
		{
			id: `promote-${host.name}`,
			title: t('Promote {0} to a voter', host.memberName),
			action: { kind: 'etcd', endpoint, call: { name: 'member-promote', member } },
			command: `# ${host.name}\n${promoteByUrl(etcdctlFlagsOn(host), endpoint, host.peerUrl)}`,
			doneWhen: etcdCondition(endpoints, { name: 'member-listed', member, isLearner: false }),
			precheck: caughtUp,
			postcheck: etcdCondition([...endpoints, host.clientUrl], { name: 'healthy', despite: ['NOSPACE'] }),
			canRepeat: true,
			timeoutMs: startMs,
		},
		...(host.runs.settle
			? [
					{
						id: `settle-${host.name}`,
						title: t('Remove the temporary join configuration from {0}', host.name),
						...onHost(host, host.runs.settle),
						canRepeat: true,
						timeoutMs: commandMs,
					},
				]
			: []),
	];
}

/** For a host whose service or manifest is unknown. */
export function startByHandStep(name: string, reason: string): Step {
	return {
		id: `start-by-hand-${name}`,
		title: t('Start etcd on {0}', name),
		action: {
			kind: 'manual',
			instructions: [
				reason,
				t('Start its service, or move its manifest back to {0}.', manifestFolder),
				t('Afterwards, diagnose etcd to see whether all members are healthy.'),
			],
		},
		command: '',
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Starts the member with its existing data and membership. */
export function startStep(host: ActHost): Step {
	const started = condition(
		host,
		host.runs.isStarted,
		t('etcd on {0} is configured to run as before.', host.name),
		t('etcd on {0} is not configured to run yet.', host.name),
	);
	return {
		id: `start-${host.name}`,
		title: t('Start etcd on {0}', host.name),
		...onHost(host, host.runs.start),
		doneWhen: started,
		postcheck: started,
		undo: t('Stop etcd on {0}.', host.name),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Comes after the start of all members, so that one that fails does not keep the others down. */
export function runningStep(host: ActHost): Step {
	return {
		id: `running-${host.name}`,
		title: t('Wait until etcd runs on {0}', host.name),
		action: noAction(host),
		command: `# ${host.name}\npgrep -ax etcd`,
		...onceRunning(host),
		canRepeat: true,
		timeoutMs: startMs,
	};
}

/** The last step: every recovered member responds. */
export function healthStep(host: ActHost, hosts: readonly ActHost[]): Step {
	const endpoints = hosts.map(({ clientUrl }) => clientUrl);
	return {
		id: 'healthy',
		title: t('Wait until all members are healthy voters with identical data'),
		action: noAction(host),
		command: ['endpoint health', 'member list', 'alarm list', 'endpoint hashkv']
			.map(words => etcdctlOn(host, endpoints, ...words.split(' ')))
			.join('\n'),
		postcheck: {
			kind: 'all',
			conditions: [
				etcdCondition(endpoints, { name: 'healthy', despite: ['NOSPACE'] }),
				...hosts.map(({ peerUrl }) =>
					etcdCondition(endpoints, { name: 'member-listed', member: { peerUrl }, isLearner: false }),
				),
				etcdCondition(endpoints, { name: 'no-alarm', alarm: 'CORRUPT' }),
				etcdCondition(endpoints, { name: 'same-data' }),
			],
		},
		canRepeat: true,
		timeoutMs: startMs,
	};
}

/** Checks for NOSPACE, which blocks writes and needs a separate plan. */
export function spaceStep(host: ActHost, hosts: readonly ActHost[]): Step {
	const endpoints = hosts.map(({ clientUrl }) => clientUrl);
	return {
		id: 'space',
		title: t('Check that the cluster accepts writes'),
		action: noAction(host),
		command: etcdctlOn(host, endpoints, 'alarm', 'list'),
		postcheck: etcdCondition(endpoints, { name: 'no-alarm', alarm: 'NOSPACE' }),
		canRepeat: true,
		timeoutMs: 5000,
	};
}

/** The command on this host, with its server certificate, which kubeadm also issues for client authentication. */
function etcdctlOn(host: ActHost, endpoints: readonly string[], ...words: readonly string[]): string {
	return `# ${host.name}\n${etcdctl(etcdctlFlagsOn(host), endpoints.join(','), ...words)}`;
}

function etcdctlFlagsOn({ look }: ActHost): { readonly etcdctlFlags: string[] } {
	// A file that exists only in the container is left out.
	const files = ['trusted-ca-file', 'cert-file', 'key-file']
		.map(flag => look.flags[flag])
		.map(path => path && hostPathOf(look, path));
	return {
		etcdctlFlags: ['cacert', 'cert', 'key'].flatMap((flag, at) => (files[at] ? [`--${flag}=${files[at]}`] : [])),
	};
}
