import { t } from '../../base/localize.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import type { EtcdQuestion } from '../etcd-call.ts';
import type { EtcdCondition, SshCondition, Step } from '../plan.ts';
import { shellCommandOf, shellCommand } from '../../base/shell-command.ts';
import type { ActHost } from './act-host.ts';
import {
	apiServerReady,
	backUp,
	clearMember,
	hasRoomForCopy,
	isBackedUp,
	isCleared,
	notRunning,
	restartControlPlane,
	runsUnforced,
} from './data-scripts.ts';
import { sh, type HostScript } from './host-script.ts';
import { leaderArguments, leaderScript, manifestFolder } from './look.ts';

/** Copying a large database takes minutes. */
export const copyMs = 30 * 60_000;
export const commandMs = 60_000;
/** Time to load the database and elect a leader; the kubelet checks for manifests every 20 s. */
export const startMs = 5 * 60_000;

/** Stops the plan if the cluster has regained quorum since the hosts were inspected. */
function noLeader(host: ActHost): SshCondition {
	return condition(
		host,
		sh(`${leaderScript}[ "$value" != 1 ]`, ...leaderArguments(host.look)),
		t('etcd on {0} has no leader.', host.name),
		t('etcd on {0} has a leader: the cluster has quorum, there is nothing to recover.', host.name),
	);
}

/** Stops etcd and prevents its start. A member that started a new cluster has a leader. */
export function fenceStep(host: ActHost, isNewCluster = false): Step {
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
		...(!isNewCluster && { precheck: noLeader(host) }),
		postcheck: fenced,
		undo: t('On {0}: {1}', host.name, host.runs.unfence),
		canRepeat: true,
		timeoutMs: startMs,
	};
}

export function backUpStep(host: ActHost): Step {
	const folder = `${host.kept}/backup`;
	return {
		id: `back-up-${host.name}`,
		title: t('Copy the data of {0} and verify the copy', host.name),
		...onHost(host, backUp(host.dataDir, folder)),
		doneWhen: condition(
			host,
			isBackedUp(folder),
			t('The copy on {0} is complete.', host.name),
			t('There is no complete copy on {0} yet.', host.name),
		),
		precheck: condition(
			host,
			hasRoomForCopy(host.dataDir),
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

/** Prevents that a host that cannot be automated rejoins with old data. `reason` is set if it is reachable. */
export function fenceByHandStep(name: string, reason?: string): Step {
	return {
		id: `fence-by-hand-${name}`,
		title: t('Make sure that etcd cannot start on {0}', name),
		action: {
			kind: 'manual',
			instructions: [
				reason === undefined
					? t('{0} is not reachable. Make sure that it is switched off, or that etcd cannot start on it.', name)
					: t('{0} Stop etcd on this host, and make sure that it cannot start.', reason),
				t('If the host comes back with the old cluster, clients can write to both clusters.'),
			],
		},
		command: '',
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Starts the member as a single-member cluster. The flag is removed even if the connection is lost. */
export function forceSteps(host: ActHost): Step[] {
	const unforced = condition(
		host,
		runsUnforced(host.dataDir),
		t('etcd is running on {0} without --force-new-cluster.', host.name),
		t('etcd is not running on {0} yet, or still runs with --force-new-cluster.', host.name),
	);
	const serves = etcdCondition([host.clientUrl], { name: 'healthy', despite: ['NOSPACE'] });
	return [
		{
			id: `force-${host.name}`,
			title: t('Start a new cluster from the data of {0}', host.name),
			...onHost(host, host.runs.force),
			doneWhen: unforced,
			postcheck: serves,
			undo: t('Stop etcd on {0}, then restore the manifest and the copy of the data.', host.name),
			canRepeat: true,
			timeoutMs: startMs,
		},
		{
			id: `release-${host.name}`,
			title: t('Remove --force-new-cluster on {0}', host.name),
			...onHost(host, host.runs.release),
			doneWhen: unforced,
			postcheck: unforced,
			canRepeat: true,
			timeoutMs: startMs,
		},
		{
			id: `alone-${host.name}`,
			title: t('Wait until {0} is healthy as a single-member cluster', host.name),
			...onHost(host, host.runs.isStarted),
			postcheck: serves,
			canRepeat: true,
			timeoutMs: startMs,
		},
	];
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

export function clearStep(host: ActHost): Step {
	return {
		id: `clear-${host.name}`,
		title: t('Move the old data of {0} aside', host.name),
		...onHost(host, clearMember(host.dataDir, host.kept)),
		doneWhen: condition(
			host,
			isCleared(host.kept),
			t('The old data of {0} is moved aside.', host.name),
			t('The old data of {0} is still in place.', host.name),
		),
		precheck: condition(
			host,
			notRunning(host.dataDir),
			t('etcd is not running on {0}.', host.name),
			t('etcd is running on {0}. Its data is not changed.', host.name),
		),
		undo: t('On {0}: mv {1}/moved-member {2}/member', host.name, host.kept, host.dataDir),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Adds a member with an empty data directory as a learner, then promotes it. */
export function rejoinSteps(host: ActHost, present: readonly ActHost[]): Step[] {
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
		clearStep(host),
		{
			id: `add-${host.name}`,
			title: t('Add {0} as a learner', host.memberName),
			action: { kind: 'etcd', endpoint, call: { name: 'member-add', peerUrls: [host.peerUrl], isLearner: true } },
			command: `etcdctl --endpoints=${endpoint} member add ${host.memberName} --learner --peer-urls=${host.peerUrl}`,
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
			postcheck: caughtUp,
			canRepeat: true,
			timeoutMs: copyMs,
		},
		{
			id: `promote-${host.name}`,
			title: t('Promote {0} to a voter', host.memberName),
			action: { kind: 'etcd', endpoint, call: { name: 'member-promote', member } },
			command: `etcdctl --endpoints=${endpoint} member promote ID`,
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

/** The last step: every recovered member responds. */
export function healthStep(hosts: readonly ActHost[]): Step {
	const endpoints = hosts.map(({ clientUrl }) => clientUrl);
	return {
		id: 'healthy',
		title: t('Wait until all members are healthy voters with identical data'),
		// A step without an action: it only waits for its condition.
		action: { kind: 'ssh', host: hosts[0]?.name ?? '', argv: ['true'] },
		command: ['endpoint health', 'member list', 'alarm list', 'endpoint hashkv']
			.map(words => `etcdctl --endpoints=${endpoints.join(',')} ${words}`)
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
export function spaceStep(hosts: readonly ActHost[]): Step {
	const endpoints = hosts.map(({ clientUrl }) => clientUrl);
	return {
		id: 'space',
		title: t('Check that the cluster accepts writes'),
		action: { kind: 'ssh', host: hosts[0]?.name ?? '', argv: ['true'] },
		command: `etcdctl --endpoints=${endpoints.join(',')} alarm list`,
		postcheck: etcdCondition(endpoints, { name: 'no-alarm', alarm: 'NOSPACE' }),
		canRepeat: true,
		timeoutMs: 5000,
	};
}

/** Caches may be newer than the data, and the kubelet delays restarts of failed containers by up to 5 minutes. */
export function restartStep(host: ActHost): Step {
	return {
		id: `restart-${host.name}`,
		title: t('Restart the control plane and the kubelet on {0}', host.name),
		...onHost(host, restartControlPlane),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** The API server responds only if it can read from etcd. */
export function apiServerStep(host: ActHost): Step {
	return {
		id: `api-server-${host.name}`,
		title: t('Wait until the API server on {0} is ready', host.name),
		action: { kind: 'ssh', host: host.name, argv: ['true'] },
		command: `# ${host.name}\ncurl -k https://127.0.0.1:6443/readyz`,
		postcheck: condition(
			host,
			apiServerReady,
			t('The API server on {0} is ready.', host.name),
			t('The API server on {0} is not ready, or could not be checked (requires curl, wget or kubectl):', host.name),
		),
		canRepeat: true,
		timeoutMs: startMs,
	};
}

export function onHost(host: ActHost, script: HostScript): Pick<Step, 'action' | 'command'> {
	return { action: { kind: 'ssh', host: host.name, ...script }, command: `# ${host.name}\n${shellCommandOf(script)}` };
}

export function condition(host: ActHost, script: HostScript, holds: string, fails: string): SshCondition {
	return { kind: 'ssh', host: host.name, ...script, holds, fails };
}

export function etcdCondition(endpoints: readonly string[], question: EtcdQuestion): EtcdCondition {
	return { kind: 'etcd', endpoints, question };
}
