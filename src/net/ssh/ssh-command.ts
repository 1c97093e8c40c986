import { shellCommand } from '../../base/shell/shell-command.ts';
import type { SshHost } from './ssh-host.ts';

/** `ssh` up to its destination, for a command that the user runs. */
export function sshWords(
	{ destination, user, port, identityFile, configFile }: SshHost,
	...options: string[]
): string[] {
	const login = Object.entries({ '-F': configFile, '-l': user, '-p': port, '-i': identityFile }).flatMap(
		([option, value]) => (value === undefined ? [] : [option, String(value)]),
	);
	return ['ssh', ...options, ...login, '--', destination];
}

/** The command that the user runs on this machine, so that `argv` runs as root on the host. */
export function commandThrough(host: SshHost, argv: readonly string[]): string[] {
	return host.isLocal ? [...argv] : [...sshWords(host), shellCommand(host.sudo ? ['sudo', ...argv] : argv)];
}
