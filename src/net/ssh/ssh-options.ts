import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { startProgram } from '../../base/node/start-program.ts';
import type { SshHost } from './ssh-host.ts';
import { describeRoute } from './ssh-settings.ts';

/** The arguments of `ssh` before the command. `sharing` is the folder for the sockets of Quorum's own shared connections. */
export async function sshArguments(
	host: SshHost,
	isAnswering: boolean,
	sharing: string | undefined,
	signal: AbortSignal,
): Promise<string[]> {
	const login = optionsOf(host, isAnswering);
	return [...(await sharingOptions(sharing, host, login, signal)), ...(await sessionOptions(signal)), ...login];
}

function optionsOf(host: SshHost, isAnswering: boolean): string[] {
	const options = {
		BatchMode: isAnswering ? 'no' : 'yes',
		StrictHostKeyChecking: 'yes',
		NumberOfPasswordPrompts: '1',
		ConnectTimeout: '10',
		ServerAliveInterval: '5',
		ServerAliveCountMax: '3',
		ForwardAgent: 'no',
		ForwardX11: 'no',
		ClearAllForwardings: 'yes',
		PermitLocalCommand: 'no',
		LogLevel: 'ERROR',
	};
	return [
		...(host.configFile === undefined ? [] : ['-F', host.configFile]),
		...Object.entries(options).map(([name, value]) => `-o${name}=${value}`),
		...(host.port === undefined ? [] : ['-p', String(host.port)]),
		...(host.user === undefined ? [] : ['-l', host.user]),
		...(host.identityFile === undefined ? [] : ['-i', host.identityFile]),
		...['-T', '--', host.destination],
	];
}

/** Output of `ssh -V`. */
let sshVersion: string | undefined;

/** Overrides settings for interactive use. `ssh` rejects options that are newer than itself. Source: its release notes. */
async function sessionOptions(signal: AbortSignal): Promise<string[]> {
	if (sshVersion === undefined) {
		const child = startProgram('ssh', ['-V'], { stdio: ['ignore', 'ignore', 'pipe'], signal });
		[sshVersion] = await Promise.all([text(child.stderr), once(child, 'close')]);
	}
	const [, major = 0, minor = 0] = /OpenSSH\D+(\d+)\.(\d+)/.exec(sshVersion)?.map(Number) ?? [];
	const release = major * 100 + minor;
	return [
		...(release >= 706 ? ['-oRemoteCommand=none'] : []),
		...(release >= 807 ? ['-oSessionType=default', '-oStdinNull=no', '-oForkAfterAuthentication=no'] : []),
	];
}

/** The maximum length of a socket path on Linux and macOS. ssh appends 17 characters temporarily. */
const longestSocketPath = 103;
const socketNameLength = 24;

/** Keeps other processes from the sockets of this one. They can have another environment, and so reach another host. */
const processKey = randomBytes(16);

/** The token `%C` of ssh would be the same for two hosts that differ only in their configuration file or their jump host. */
async function nameSocket(host: SshHost, signal: AbortSignal): Promise<string> {
	const route = await describeRoute(host, signal);
	return createHmac('sha256', processKey).update(route).digest('hex').slice(0, socketNameLength);
}

/**
 * Uses the user's shared connection if it is open. Quorum never becomes its master, because the user's sessions would end with
 * that process. Otherwise, a connection in `folder` stays open for some seconds after a command, because a plan runs many.
 * Then ssh removes its socket.
 */
async function sharingOptions(
	folder: string | undefined,
	host: SshHost,
	login: string[],
	signal: AbortSignal,
): Promise<string[]> {
	const tooLong = folder === undefined || Buffer.byteLength(`${folder}/`) + socketNameLength + 17 > longestSocketPath;
	// Versions of ssh differ in how these characters are escaped.
	if (tooLong || /["\\$]/.test(folder) || process.platform === 'win32' || (await isShared(login, signal))) {
		return ['-oControlMaster=no'];
	}
	await mkdir(folder, { recursive: true, mode: 0o700 });
	const socket = `${folder.replaceAll('%', '%%')}/${await nameSocket(host, signal)}`;
	return ['-oControlMaster=auto', `-oControlPath="${socket}"`, '-oControlPersist=15'];
}

/** Asks only the socket in the user's configuration, not the host. */
async function isShared(login: string[], signal: AbortSignal): Promise<boolean> {
	const child = startProgram('ssh', ['-O', 'check', ...login], { stdio: 'ignore', signal });
	await once(child, 'close');
	return child.exitCode === 0;
}
