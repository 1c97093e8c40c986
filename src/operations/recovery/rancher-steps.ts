import { t } from '../../base/localize.ts';
import { rancherSetting } from '../../model/rancher.ts';
import type { Step } from '../plan.ts';
import { addFlags, byHand, copyAside, dropInOf, moveAside, send, stopCommands, words } from './rancher-scripts.ts';
import { serverFlag, type Server } from './rancher-server.ts';
import { passwordCommand, storedTokenFile, tokenFileOf } from './rancher-token.ts';
import type { RestorableFile } from './restore-plan.ts';

/** Where a plan keeps the old data of a server. The snapshots stay in `server/db`. */
export function keptOn({ dataDir }: Server, planId: string): string {
	return `${dataDir}/server/quorum-${planId}`;
}

/** Where a plan puts the file to restore. */
export function broughtTo(server: Server, planId: string): string {
	return `${keptOn(server, planId)}.db`;
}

/**
 * A server does not start if these are newer than their copy in the datastore, and writes them again if they are missing
 * (K3s: pkg/cluster/bootstrap.go).
 */
export function credentialsOf({ dataDir }: Server): string[] {
	return [`${dataDir}/server/tls`, `${dataDir}/server/cred`];
}

/** The file stays on the server, also if its settings name a bucket that is not reachable. */
export function saveStep({ name, program, dataDir }: Server): Step {
	return byHand(
		name,
		`save-${name}`,
		t('Save a snapshot of the present state on {0}', name),
		[
			'PATH="$PATH:/usr/local/bin:/opt/rke2/bin"',
			words(program, 'etcd-snapshot', 'save', `--data-dir=${dataDir}`, '--name=before-restore', '--etcd-s3=false'),
		],
		[t('The command prints the name of the snapshot. To undo the restore, restore that file.')],
	);
}

export function stopStep(server: Server): Step {
	const { name, program } = server;
	return byHand(name, `stop-${name}`, t('Stop {0} on {1}', program, name), stopCommands(server), [
		program === 'rke2'
			? t(
					'etcd and the API server continue after the service stops. The script ends them, and all other pods of the node.',
				)
			: t('The pods of the node keep running.'),
	]);
}

export function startStep({ name, program, unit }: Server, waits: boolean): Step {
	const start = words('systemctl', 'start', ...(waits ? [] : ['--no-block']), unit);
	return byHand(
		name,
		`start-${name}`,
		t('Start {0} on {1}', program, name),
		[start],
		[
			waits
				? t('The command returns when the server is ready.')
				: t('Continue at once: each server waits for the others.'),
		],
	);
}

/** The restore of K3s cannot skip the checksum, so the database of a member gets the one that a snapshot has. */
export function bringStep(server: Server, file: RestorableFile, planId: string): Step {
	const target = broughtTo(server, planId);
	const bytes = file.sha256.replace(/../g, hex => `\\${parseInt(hex, 16).toString(8).padStart(3, '0')}`);
	const addChecksum = file.hasTrailer || file.sqlite ? [] : [`printf "${bytes}" >>${words(target)}`];
	const { wal } = file.sqlite ?? {};
	return byHand(
		undefined,
		`bring-${server.name}`,
		t('Copy the snapshot to {0}', server.name),
		[send(server, file, target, addChecksum), ...(wal ? [send(server, wal, `${target}-wal`)] : [])],
		[t('Run this on this machine.'), t('The SHA-256 of the copy must be {0}.', file.sha256)],
	);
}

/** The end of the message of success, in all releases. */
const resetSuccess = 'restart without --cluster-reset flag now';

/**
 * Only the log shows success: K3s writes `reset-flag` before it starts etcd, and exits with 0 after any request to shut down.
 * Source: pkg/cli/server/server.go, pkg/etcd/etcd.go and pkg/signals of K3s.
 */
export function resetStep(server: Server, planId: string, restores: boolean): Step {
	const { name, unit, dataDir } = server;
	const dropIn = dropInOf(server, 'reset');
	const resetFlag = `${dataDir}/server/db/reset-flag`;
	// With S3 in the settings, the path would be looked up in the bucket.
	const restore = restores ? [`--cluster-reset-restore-path=${broughtTo(server, planId)}`, '--etcd-s3=false'] : [];
	const toJournal = rancherSetting(server.state.rancher, 'log') === undefined ? [] : ['--alsologtostderr'];
	const flags = [serverFlag(server, ''), '--cluster-reset', ...restore, ...toJournal];
	const done = 'The reset is complete.';
	return byHand(
		name,
		`reset-${name}`,
		t('Reset the cluster on {0}', name),
		[
			...(restores ? [] : [copyAside(`${dataDir}/server/db/etcd`, keptOn(server, planId))]),
			words('rm', '-f', resetFlag),
			...addFlags(server, dropIn, flags, [
				'Type=oneshot',
				'Restart=no',
				'StandardOutput=journal',
				'StandardError=journal',
			]),
			'since=$(date +%s)',
			`{ ${words('systemctl', 'start', unit)}; code=$?; ${words('rm', dropIn)} && systemctl daemon-reload && [ $code = 0 ]; }`,
			`{ journalctl --sync; ${words('journalctl', '-a', '-u', unit)} --since="@$since"; } | ${words('grep', '-F', resetSuccess)}`,
			words('echo', done),
		],
		[
			t(
				'This runs the service once with its own flags and variables, and with: {0}. The empty server URL overrides any that is set, which would prevent the reset.',
				flags.join(' '),
			),
			t(
				'Continue only if the command prints "{0}" It can take minutes. To follow it, or to see why it failed, run: {1}',
				done,
				words('journalctl', '-f', '-n', '50', '-u', unit),
			),
			t('If the command is interrupted, run it again, so that it removes {0}.', dropIn),
		],
	);
}

/**
 * The drop-in outlasts a reboot and a failed start: without data and without a URL, a server starts an empty cluster. A restored
 * file can have other CAs than the one whose hash is in the token, so the server then joins with the password alone (K3s:
 * pkg/clientaccess/token.go).
 */
export function rejoinStep(server: Server, url: string, planId: string, restored: RestorableFile | undefined): Step {
	const { name, unit, dataDir, state } = server;
	const dropIn = dropInOf(server, 'join');
	const hasToken = ['token', 'token-file'].some(flag => rancherSetting(state.rancher, flag) !== undefined);
	const passwordFile = restored && `${keptOn(server, planId)}.token`;
	const tokenFile = passwordFile ?? (hasToken ? undefined : storedTokenFile(server));
	const flags = [serverFlag(server, url), ...(tokenFile ? [`--token-file=${tokenFile}`] : [])];
	const old = [`${dataDir}/server/db/etcd`, ...(restored?.isForeign ? credentialsOf(server) : [])];
	const password = passwordCommand(tokenFileOf(server) ?? storedTokenFile(server));
	return byHand(
		name,
		`rejoin-${name}`,
		t('Rejoin {0} to the cluster', name),
		[
			...(passwordFile ? [`(umask 077 && ${password} >${words(passwordFile)})`] : []),
			...addFlags(server, dropIn, flags),
			moveAside(old, keptOn(server, planId)),
			words('systemctl', 'start', unit),
			words('rm', dropIn, ...(passwordFile ? [passwordFile] : [])),
			'systemctl daemon-reload',
		],
		[
			t('This moves the old data aside, and joins the server at {0}. The command returns when it is ready.', url),
			t(
				'If it fails, keep {0}, fix the reason and run the command again. A server without data and without that URL can start a second, empty cluster.',
				dropIn,
			),
		],
	);
}
