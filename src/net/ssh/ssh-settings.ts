import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { startProgram } from '../../base/node/start-program.ts';
import { sshWords } from './ssh-command.ts';
import type { SshHost } from './ssh-host.ts';

/** What the configuration of `ssh` says for a host, a line for each setting. It connects to nothing. Empty if that is invalid. */
export async function readSshSettings(host: SshHost, signal: AbortSignal): Promise<string> {
	const [program = '', ...args] = sshWords(host, '-G');
	const child = startProgram(program, args, { stdio: ['ignore', 'pipe', 'ignore'], signal });
	const [settings] = await Promise.all([text(child.stdout), once(child, 'close')]);
	return settings;
}

/** Whether `ssh` is known to start no other program to reach the host. */
export function isDirect(settings: string): boolean {
	return settings !== '' && !/^proxy(?:jump|command) (?!none$)/m.test(settings);
}
