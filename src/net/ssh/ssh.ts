import type { Readable, Writable } from 'node:stream';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { startProgram } from '../../base/node/start-program.ts';
import { lastLineOf } from '../route/command.ts';
import type { Prompts } from './askpass.ts';
import { commandLine, loginCommand } from './login-command.ts';
import { commandThrough } from './ssh-command.ts';
import type { SshHost } from './ssh-host.ts';
import { sshArguments } from './ssh-options.ts';
import { isDirect, readSshSettings } from './ssh-settings.ts';

export type SshProcess = ReturnType<typeof startProgram> & { stdin: Writable; stdout: Readable; stderr: Readable };

/** The host did not respond. After any other error of a login, it may be running. */
export class UnreachableError extends ExpectedError {}

/** The SSH port refused the connection. A host that is off cannot do that. */
export class RefusedError extends UnreachableError {}

/** The host has rejected the user, the key or the password. */
export class DeniedError extends ExpectedError {}

/** The login has worked, but sudo or the account runs no command. */
export class NotRunError extends ExpectedError {}

export class UnknownKeyError extends ExpectedError {}

/** Exit code of `ssh` itself. */
const sshFailed = 255;

/** Starts a command on a host. The system's `ssh` rejects a changed host key, and an unknown one unless `prompts` asks. Login scripts can add to its output. */
export async function startOnHost(
	host: SshHost,
	argv: readonly string[],
	signal: AbortSignal,
	prompts: Prompts,
): Promise<SshProcess> {
	const child = host.runtime === undefined ? await startSsh(host, signal, prompts) : startInContainer(host, signal);
	// If the program does not read its input, its exit tells why.
	child.stdin.on('error', () => child.stdin.destroy());
	child.stdin.write(commandLine(argv));
	return child;
}

function startInContainer(host: SshHost, signal: AbortSignal): SshProcess {
	const [program = '', ...args] = commandThrough(host, ['sh', '-c', loginCommand]);
	return startProgram(program, args, { stdio: ['pipe', 'pipe', 'pipe'], signal });
}

async function startSsh(host: SshHost, signal: AbortSignal, prompts: Prompts): Promise<SshProcess> {
	const options = await sshArguments(host, prompts, signal);
	// `ssh` can be a script that starts the real one, so the process ID counts only where it is needed.
	const mayJump = prompts.isAnswering && !isDirect(await readSshSettings(host, signal));
	const child = startProgram('ssh', [...options, loginCommand], {
		env: { ...process.env, ...prompts.env },
		stdio: ['pipe', 'pipe', 'pipe'],
		signal,
	});
	if (mayJump) {
		prompts.restrictTo(child.pid);
	}
	return child;
}

export function inWords(error: unknown, { name, runtime }: SshHost): unknown {
	if (!(error instanceof Error) || error instanceof ExpectedError) {
		return error;
	}
	if (error.name === 'AbortError' || error.name === 'TimeoutError') {
		return new ExpectedError(t('{0}: the command timed out.', name));
	}
	return 'code' in error && error.code === 'ENOENT'
		? new ExpectedError(
				runtime === undefined
					? t('The ssh command was not found. Install OpenSSH.')
					: t('The {0} command was not found.', runtime),
			)
		: error;
}

export function connectionLost({ name }: SshHost, stderr: string): ExpectedError {
	return new ExpectedError(t('{0}: the connection was lost while the command ran. {1}', name, lastLineOf(stderr)));
}

/** Why `ssh` ended before its command began. `exit` is null after a signal. */
export function loginFailure(
	host: SshHost,
	exit: number | null,
	stdout: string,
	stderr: string,
	prompts: Prompts,
): ExpectedError {
	if (host.runtime !== undefined) {
		// The runtime can fail while its container runs, so this is no `UnreachableError`.
		return new ExpectedError(t('{0} is not reachable: {1}', host.name, lastLineOf(stderr) || lastLineOf(stdout)));
	}
	if ((exit ?? sshFailed) !== sshFailed) {
		return notRun(host, stdout, stderr);
	}
	if (prompts.hasRefused()) {
		return new ExpectedError(
			t(
				'{0}: a jump host asked for a password, and Quorum gives the password only to its own host. Use a key for the jump host, or set ControlMaster for it and log in there first.',
				host.name,
			),
		);
	}
	return sshFailure(host, stderr, prompts);
}

/** The login succeeded, but sudo refused, or the account runs no commands. */
function notRun({ name }: SshHost, stdout: string, stderr: string): ExpectedError {
	const refusal = /^.*\bsudo(?:ers)?\b.*$/gm;
	const sudo = stderr.match(refusal)?.at(-1);
	return new NotRunError(
		sudo === undefined
			? t('{0}: the login did not run the command: {1}', name, lastLineOf(stderr) || lastLineOf(stdout))
			: describeDenial(name, lastLineOf(sudo)),
	);
}

export function describeDenial(name: string, ofSudo: string): string {
	return t('{0}: permission denied. Log in as root, or as a user with sudo. {1}', name, ofSudo);
}

function sshFailure({ name, destination }: SshHost, stderr: string, prompts: Prompts): ExpectedError {
	const last = lastLineOf(stderr);
	if (/REMOTE HOST IDENTIFICATION HAS CHANGED/.test(stderr) || prompts.knowsOtherKey()) {
		return new ExpectedError(
			t(
				'{0}: the SSH host key has changed. This can be a man-in-the-middle attack: find the cause before you remove the old key from known_hosts.',
				name,
			),
		);
	}
	if (/host key is known|Host key verification failed/.test(stderr)) {
		return new UnknownKeyError(
			t('{0}: the SSH host key is unknown. Connect once manually (ssh {1}) and verify the key.', name, destination),
		);
	}
	if (/Permission denied/.test(stderr)) {
		return new DeniedError(t('{0}: SSH access denied: {1}', name, last));
	}
	const message = t('{0} is not reachable: {1}', name, last || t('ssh exited without an error message.'));
	if (/Connection refused/.test(stderr)) {
		return new RefusedError(message);
	}
	return /Too many authentication failures|Unable to negotiate|bad configuration|Can't open user config/i.test(stderr)
		? new ExpectedError(message)
		: new UnreachableError(message);
}
