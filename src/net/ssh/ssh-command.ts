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
