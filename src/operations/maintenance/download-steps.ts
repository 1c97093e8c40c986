import { formatBytes } from '../../base/bytes.ts';
import { folderOf } from '../../base/host-paths.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { commandThrough } from '../../net/ssh/ssh-command.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import type { SshCondition, Step } from '../plan.ts';
import { callMs } from './parts.ts';

export const downloadId = 'download-snapshot';
export const removalId = 'remove-snapshot';

/** A slow link carries some 100 kB per second. */
const bytesPerMs = 100;

/** The name of a file system can have spaces, so the available space is found by the percentage after it. */
const hasSpace = [
	'test -d "$1/member" || { echo "$1/member: no such directory"; exit 1; }',
	`free=$(df -Pk "$1" | sed -n 's/.* \\([0-9][0-9]*\\)  *[0-9][0-9]*% .*/\\1/p')`,
	'[ "$free" -ge "$2" ] || { df -Ph "$1" | tail -n 1; exit 1; }',
].join('\n');

/** `hostPath` is the future snapshot in the data directory. */
export function spaceOnHost(host: SshHost, hostPath: string, neededBytes: number): SshCondition {
	const [folder, needed] = [folderOf(hostPath), formatBytes(neededBytes)];
	return {
		kind: 'ssh',
		host: host.name,
		argv: ['sh', '-c', hasSpace, 'sh', folder, String(Math.ceil(neededBytes / 1024))],
		holds: t('{0} on {1} has at least {2} free.', folder, host.name, needed),
		fails: t('The snapshot could fill the disk of etcd: {0} on {1} needs {2} free.', folder, host.name, needed),
	};
}

/** Only the user can read the copy, and it replaces no file. */
export function downloadCommand(host: SshHost, hostPath: string, path: string): string {
	return `(umask 077 && set -C && ${commandOn(host, ['cat', hostPath])} >${shellCommand([path])})`;
}

export function commandOn(host: SshHost, argv: readonly string[]): string {
	return shellCommand(commandThrough(host, argv));
}

export function downloadStep(host: SshHost, hostPath: string, path: string, sizeBytes: number): Step {
	return {
		id: downloadId,
		needsOwnResult: true,
		title: t('Download the snapshot from {0}', host.name),
		action: { kind: 'ssh', host: host.name, argv: ['cat', hostPath], into: path },
		command: downloadCommand(host, hostPath, path),
		doneWhen: { kind: 'file', question: 'snapshot-saved', path },
		canRepeat: true,
		timeoutMs: 300_000 + sizeBytes / bytesPerMs,
	};
}

/** A resumed plan asks again, because the copy can be gone by then. */
export function removalStep(host: SshHost, hostPath: string, path: string): Step {
	const argv = ['rm', '-f', hostPath];
	return {
		id: removalId,
		title: t('Delete the snapshot on {0}', host.name),
		action: { kind: 'ssh', host: host.name, argv },
		command: commandOn(host, argv),
		precheck: { kind: 'file', question: 'snapshot-verified', path },
		canRepeat: true,
		timeoutMs: callMs,
	};
}
