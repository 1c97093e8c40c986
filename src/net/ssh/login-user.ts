import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { startProgram } from '../../base/node/start-program.ts';
import { sshWords } from './ssh-command.ts';
import type { SshHost } from './ssh-host.ts';
import { inWords } from './ssh.ts';

const configMs = 5000;

/** The user that `ssh` would log in as. Only its configuration is read. Undefined if that is invalid. */
export async function readLoginUser(host: SshHost): Promise<string | undefined> {
	const [program = '', ...args] = sshWords(host, '-G');
	try {
		const child = startProgram(program, args, {
			stdio: ['ignore', 'pipe', 'ignore'],
			signal: AbortSignal.timeout(configMs),
		});
		const [settings] = await Promise.all([text(child.stdout), once(child, 'close')]);
		return /^user (\S+)/m.exec(settings)?.[1];
	} catch (error) {
		throw inWords(error, host);
	}
}
