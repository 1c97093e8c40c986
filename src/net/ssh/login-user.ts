import type { SshHost } from './ssh-host.ts';
import { readSshSettings } from './ssh-settings.ts';
import { inWords } from './ssh.ts';

const configMs = 5000;

/** The user that `ssh` would log in as. Only its configuration is read. Undefined if that is invalid. */
export async function readLoginUser(host: SshHost): Promise<string | undefined> {
	if (host.runtime !== undefined) {
		return 'root';
	}
	try {
		return /^user (\S+)/m.exec(await readSshSettings(host, AbortSignal.timeout(configMs)))?.[1];
	} catch (error) {
		throw inWords(error, host);
	}
}
