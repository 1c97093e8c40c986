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

/** The command on this machine that runs `argv` as root on the host. With a terminal, sudo can ask for a password. */
export function commandThrough(host: SshHost, argv: readonly string[], hasTerminal = false): string[] {
	if (host.isLocal) {
		return [...argv];
	}
	if (host.runtime !== undefined) {
		return [host.runtime, 'exec', hasTerminal ? '-it' : '-i', '--user=0', host.destination, ...argv];
	}
	return [...sshWords(host, ...(hasTerminal ? ['-t'] : [])), shellCommand(host.sudo ? ['sudo', ...argv] : argv)];
}
