import { dirname, resolve } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { formatBytes } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { refuseExisting } from '../../base/node/write-file.ts';
import type { Catalogued } from '../../storage/node/snapshot-catalogue.ts';
import { utcTime } from '../../base/utc-time.ts';
import type { SnapshotRecord } from '../../storage/analysis/snapshot-record.ts';
import { isPlainFolder, usualBackup, type BackupOptions } from '../../operations/maintenance/backup-documents.ts';
import { withOperationFlags, type OperationFlags } from './flags.ts';
import { refuseLocalFile } from './next-step.ts';
import { operate, operateOnHosts, resumeWith } from './operate.ts';
import { withSnapshotHostFlags, withSnapshotHosts, type SnapshotHostFlags } from './snapshot-hosts.ts';
import { hostsOptions, openHosts, surveyHosts, withHosts, type HostsFlags } from './survey-hosts.ts';
import { withWayForward } from './way-forward.ts';
import { notify, print, printLines } from '../print.ts';
import { terminalHost } from '../terminal.ts';

interface SaveFlags extends OperationFlags, SnapshotHostFlags {
	readonly member?: string;
	readonly output?: string;
	readonly keep?: number;
}

export function snapshotCommand(exit: (code: number) => void): Command {
	const command = new Command('snapshot').description(t('Save, verify, list and restore snapshots of a cluster'));
	// Options without a command then print the list of commands.
	command.allowUnknownOption().on('command:*', ([word = '']: readonly string[]) => refuseUnknown(command, word));
	withSnapshotHostFlags(withOperationFlags(command.command('save')))
		.description(t('Save a snapshot, verify it and add it to the snapshot catalog'))
		.argument('[file]', t('path of the snapshot file (default: a new file in your snapshot folder)'))
		.option('--output <file>', t('same as the file argument'))
		.option(
			'--member <member>',
			t('member to take the snapshot from (default: a follower with the data of the majority)'),
		)
		.option(
			'--keep <number>',
			t('number of verified snapshots to keep in the folder of the new one; older ones are deleted'),
			count,
		)
		.action(async (file: string | undefined, flags: SaveFlags) => exit(await save(file, flags)));
	withOperationFlags(withHosts(command.command('restore')))
		.description(
			t('Replace all data of a cluster with a snapshot; first saves the present state and shows what is lost'),
		)
		.argument('<file>', t('file to restore: a snapshot, or the database of a member'))
		.action(async (file: string, flags: HostsFlags) => exit(await restore(file, flags)));
	command
		.command('list')
		.description(t('List verified snapshots, newest first'))
		.addOption(new Option('--format <format>', t('list format')).choices(['text', 'json']).default('text'))
		.action(async ({ format }: { format: 'text' | 'json' }) => exit(await printSnapshots(format)));
	command
		.command('rehearse')
		.description(t('Restore a snapshot to a temporary etcd on this machine, and compare its keys with the file'))
		.argument('<file>', t('snapshot file'))
		.option('--programs <folder>', t('folder of etcd and etcdutl (default: those in the PATH)'))
		.action(async (file: string, flags: { readonly programs?: string }) => exit(await rehearseSnapshot(file, flags)));
	withBackupFlags(command.command('cronjob'))
		.description(t('Print a CronJob that saves snapshots on a kubeadm control plane node'))
		.action(async (flags: BackupOptions) => {
			const { backupCronJob } = await import('../../operations/maintenance/backup-documents.ts');
			await print(backupCronJob(flags));
			exit(0);
		});
	withBackupFlags(command.command('timer'))
		.description(t('Print a systemd service and timer that save snapshots on a host'))
		.action(async (flags: BackupOptions) => {
			const { backupTimer } = await import('../../operations/maintenance/backup-documents.ts');
			await print(backupTimer(flags));
			exit(0);
		});
	return command;
}

function refuseUnknown(snapshot: Command, word: string): never {
	throw new ExpectedError(
		t(
			'Unknown command "snapshot {0}". Commands: {1}. To save a snapshot to a file with this name, use "snapshot save {0}".',
			word,
			snapshot.commands.map(each => each.name()).join(', '),
		),
	);
}

async function restore(snapshot: string, flags: HostsFlags): Promise<number> {
	const { deliberateRestoreOf } = await import('../../operations/run/recover/restore.ts');
	const { restorableFile } = await import('../../operations/run/recover/restorable-file.ts');
	const { signal } = new AbortController();
	const { restore: restoreSteps } = await import('../../procedures/restore.ts');
	const opened = await openHosts(flags, installation => restoreSteps(installation, snapshot));
	// A bad file is reported before the data of all hosts is copied.
	await restorableFile(snapshot, undefined, signal);
	const choice = { snapshot, name: opened.entered.connection.name, resume: resumeWith(flags) };
	const seen = await surveyHosts(opened);
	const createdBy = ['snapshot', 'restore', resolve(snapshot), ...hostsOptions(flags)];
	const plan = await deliberateRestoreOf(seen, choice, signal).catch((error: unknown) => {
		throw withWayForward(error, createdBy, flags);
	});
	if (seen.unfinished) {
		const { adviceWithQuorum } = await import('../../operations/run/recover/recover.ts');
		notify(...adviceWithQuorum(seen, choice.resume));
	}
	return operateOnHosts(flags, { ...plan, createdBy }, opened.entered, opened.file);
}

function withBackupFlags(command: Command): Command {
	return command
		.option('--folder <folder>', t('folder for the snapshot files'), plainFolder, usualBackup.folder)
		.option('--days <number>', t('number of days after which snapshot files are deleted'), count, usualBackup.days)
		.option('--image <image>', t('etcd image of the cluster'), usualBackup.image);
}

async function save(argument: string | undefined, { output, member, keep, ...flags }: SaveFlags): Promise<number> {
	const file = argument ?? output;
	if (output !== undefined && output !== file) {
		throw new ExpectedError(t('Specify the snapshot file either as an argument or with --output, not both.'));
	}
	if (file !== undefined && !flags.dryRun) {
		await refuseExisting(file);
	}
	const { findSnapshotWarning, snapshotPlan } = await import('../../operations/maintenance/snapshot.ts');
	const { newSnapshotPath, snapshotFolder } = await import('../../operations/run/maintenance.ts');
	let warning: string | undefined;
	const code = await operate(flags, async found => {
		const state = await withSnapshotHosts(found, flags);
		const plan = snapshotPlan(state, {
			// The plan can be resumed in another working directory.
			path: resolve(file ?? newSnapshotPath(state)),
			...(member !== undefined && { member }),
			...(keep !== undefined && {
				retention: { folder: file === undefined ? snapshotFolder(state) : dirname(resolve(file)), keep },
			}),
		});
		refuseLocalFile(state, plan, file, keep);
		warning = findSnapshotWarning(state, member, keep !== undefined);
		return plan;
	});
	if (code !== 0 || flags.dryRun || warning === undefined) {
		return code;
	}
	notify(warning, t('To find the cause, run `quorum diagnose` with the endpoints of all members.'));
	return 1;
}

async function rehearseSnapshot(file: string, flags: { readonly programs?: string }): Promise<number> {
	const { rehearse } = await import('../../operations/run/snapshots/rehearse.ts');
	const { signal } = terminalHost(['SIGINT', 'SIGTERM', 'SIGHUP']);
	const { etcdVersion, revision, keys, isRecorded } = await rehearse(file, {
		...flags,
		signal,
		progress: message => notify(message),
	});
	await print(
		`${t('Restored successfully with etcd {0}: {1} {1|key|keys} at revision {2}, same hash as the snapshot.', etcdVersion, keys, revision)}\n`,
	);
	notify(isRecorded ? t('Saved in the snapshot catalog.') : t('The file is not in the snapshot catalog.'));
	return 0;
}

/** 1 if a file has changed since it was verified or is of another cluster, 2 if a record cannot be read. */
async function printSnapshots(format: 'text' | 'json'): Promise<number> {
	const { allSnapshots } = await import('../../operations/run/plans.ts');
	const unreadable: string[] = [];
	const snapshots = await allSnapshots(undefined, message => unreadable.push(message));
	const now = Date.now();
	const lines = snapshots.map(snapshot =>
		format === 'json'
			? JSON.stringify(snapshot)
			: [
					snapshot.cluster || snapshot.clusterId,
					t('{0} old', formatRoughly(now - snapshot.takenAt)),
					formatBytes(snapshot.sizeBytes),
					t('revision {0}', snapshot.revision),
					stateInWords(snapshot.state),
					...rehearsalInWords(snapshot),
					snapshot.path,
				].join('  '),
	);
	const { listNodeSnapshots } = await import('../../operations/run/node-snapshots.ts');
	const onNodes = await listNodeSnapshots(now, notify);
	if (format === 'json') {
		// Scripts take each row for a verified file on this machine.
		await printLines(lines);
		notify(...onNodes);
	} else {
		await printLines([...lines, ...onNodes]);
	}
	if (unreadable.length > 0) {
		notify(...unreadable);
		return 2;
	}
	return snapshots.every(({ state }) => state === 'good') ? 0 : 1;
}

function rehearsalInWords({ rehearsed }: Pick<SnapshotRecord, 'rehearsed'>): string[] {
	return rehearsed ? [t('restored successfully on {0}', utcTime(rehearsed.at).slice(0, 10))] : [];
}

function stateInWords(state: Catalogued['state']): string {
	return {
		good: t('good'),
		doubtful: t('not confirmed by a majority'),
		missing: t('file is missing'),
		changed: t('changed since it was verified'),
		foreign: t('contains another cluster'),
	}[state];
}

/** The generated backup script deletes old files in this folder, so its path must need no quotes. */
function plainFolder(text: string): string {
	if (!isPlainFolder(text)) {
		throw new InvalidArgumentError(t('Use an absolute folder path such as {0}.', usualBackup.folder));
	}
	return text;
}

function count(text: string): number {
	const value = Number(text);
	if (!Number.isSafeInteger(value) || value < 1) {
		throw new InvalidArgumentError(t('The value must be a positive integer.'));
	}
	return value;
}
