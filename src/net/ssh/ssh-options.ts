import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { startProgram } from '../../base/node/start-program.ts';
import type { Prompts } from './askpass.ts';
import type { SshHost } from './ssh-host.ts';

/** The arguments of `ssh` before the command. */
export async function sshArguments(host: SshHost, prompts: Prompts, signal: AbortSignal): Promise<string[]> {
	return [...(await sessionOptions(signal)), ...optionsOf(host, prompts)];
}

function optionsOf(host: SshHost, { isAnswering, asksForKey }: Prompts): string[] {
	const options = {
		BatchMode: isAnswering || asksForKey ? 'no' : 'yes',
		StrictHostKeyChecking: asksForKey ? 'ask' : 'yes',
		// Without an answer, ssh would send an empty password.
		NumberOfPasswordPrompts: asksForKey && !isAnswering ? '0' : '1',
		ConnectTimeout: '10',
		ServerAliveInterval: '5',
		ServerAliveCountMax: '3',
		// The user's shared connection is used if it is open. As its master, Quorum would end the user's sessions.
		ControlMaster: 'no',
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
