import { Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { HostSecrets, SshHost } from './ssh-host.ts';
import { detailsOf } from '../../base/node/errors.ts';
import { streamFile } from '../../base/node/read-file.ts';
import { startProgram } from '../../base/node/start-program.ts';
import { answerPrompts, type Prompts } from './askpass.ts';
import { commandLine, framed, loginCommand } from './frame.ts';
import { sshArguments } from './ssh-options.ts';
import { isDirect, readSshSettings } from './ssh-settings.ts';

export interface Ran {
	readonly code: number;
	readonly stdout: string;
	readonly stderr: string;
}

export interface SshRun {
	readonly signal: AbortSignal;
	readonly secrets?: HostSecrets | undefined;
	/** Standard input; closed after this text. */
	readonly stdin?: string | undefined;
	/** A file to use as standard input. */
	readonly file?: string | undefined;
	/** Folder for the sockets of shared connections, if ssh supports them, and for the script that answers its prompts. */
	readonly sharing?: string | undefined;
	/** Receives the output instead of the result. */
	readonly into?: (output: Readable) => Promise<void>;
}

export type SshProcess = ReturnType<typeof startProgram> & { stdin: Writable; stdout: Readable; stderr: Readable };

/** The host did not respond. After any other error of `runOnHost`, it may be running. */
export class UnreachableError extends ExpectedError {}

/** The SSH port refused the connection. A host that is off cannot do that. */
export class RefusedError extends UnreachableError {}

/** Exit code of `ssh` itself. */
const sshFailed = 255;
/** Limit for output that is read as text. */
export const maxBytes = 64 * 1024 * 1024;

/**
 * Runs one command with the system's `ssh` and its configuration. Rejects unknown and changed host keys. Throws
 * `ExpectedError` if the command did not run to its end; a non-zero exit code is a normal result. The result has nothing
 * that login scripts print.
 */
export async function runOnHost(host: SshHost, argv: readonly string[], run: SshRun): Promise<Ran> {
	run.signal.throwIfAborted();
	const prompts = await answerPrompts(run.secrets, run.sharing);
	try {
		const frame = framed(argv);
		const child = await startOnHost(host, frame.argv, run, prompts);
		const input = feed(child.stdin, run);
		const ended = new Promise<number | null>((resolve, reject) => {
			child.once('error', reject);
			child.once('close', resolve);
		});
		const inside = Readable.from(frame.stdout.inside(child.stdout));
		const output = run.into ? run.into(inside).then(() => '') : textOf(inside);
		const errors = textOf(frame.stderr.inside(child.stderr));
		const [exit, stdout, stderr] = await Promise.all([ended, output, errors, input]);
		const { code } = frame.stdout;
		if (code !== undefined) {
			return { code, stdout, stderr };
		}
		if (frame.stdout.hasBegun) {
			throw connectionLost(host, stderr);
		}
		throw loginFailure(host, exit, frame.stdout.before, frame.stderr.before, prompts);
	} catch (error) {
		throw inWords(error, host);
	} finally {
		await prompts.forget();
	}
}

/** Starts `ssh` with a command. Its output can also contain what login scripts print. */
export async function startOnHost(
	host: SshHost,
	argv: readonly string[],
	{ sharing, signal }: Pick<SshRun, 'sharing' | 'signal'>,
	prompts: Prompts,
): Promise<SshProcess> {
	const options = await sshArguments(host, prompts.isAnswering, sharing, signal);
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
	// If ssh does not read its input, its exit tells why.
	child.stdin.on('error', () => child.stdin.destroy());
	child.stdin.write(commandLine(commandOf(host, argv)));
	return child;
}

/** A command may exit without reading all input, but an unreadable input file is an error. */
async function feed(stdin: Writable, { stdin: text = '', file }: SshRun): Promise<void> {
	try {
		await pipeline(file === undefined ? [text] : streamFile(file), stdin);
	} catch (error) {
		if (['open', 'read'].includes(detailsOf(error).syscall)) {
			throw new ExpectedError(t('Cannot read file {0}: {1}', file ?? '', messageOf(error)));
		}
	}
}

/** Returns the output; throws if the command fails. */
export async function succeedOnHost(host: SshHost, argv: readonly string[], run: SshRun): Promise<string> {
	return outputOf(host.name, await runOnHost(host, argv, run));
}

/** Throws if the command on this host failed. */
export function outputOf(name: string, { code, stdout, stderr }: Ran): string {
	if (code !== 0) {
		throw new ExpectedError(t('{0}: the command exited with code {1}: {2}', name, code, lastLineOf(stderr)));
	}
	return stdout;
}

function commandOf({ sudo }: SshHost, argv: readonly string[]): readonly string[] {
	return sudo ? ['sudo', '-n', '--', ...argv] : argv;
}

export async function textOf(stream: AsyncIterable<Buffer>): Promise<string> {
	const chunks: Buffer[] = [];
	let bytes = 0;
	for await (const chunk of stream) {
		chunks.push(chunk);
		bytes += chunk.length;
		if (bytes > maxBytes) {
			throw tooMuchOutput();
		}
	}
	return Buffer.concat(chunks).toString('utf8');
}

export function tooMuchOutput(): ExpectedError {
	return new ExpectedError(t('The command printed more than {0} bytes.', maxBytes));
}

export function inWords(error: unknown, { name }: SshHost): unknown {
	if (!(error instanceof Error) || error instanceof ExpectedError) {
		return error;
	}
	if (error.name === 'AbortError' || error.name === 'TimeoutError') {
		return new ExpectedError(t('{0}: the command timed out.', name));
	}
	return 'code' in error && error.code === 'ENOENT'
		? new ExpectedError(t('The ssh command was not found. Install OpenSSH.'))
		: error;
}

function lastLineOf(text: string): string {
	return wholeMessage(text.trim().split('\n').at(-1)?.trim() ?? '');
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
	return sshFailure(host, stderr);
}

/** The login succeeded, but sudo refused, or the account runs no commands. */
function notRun({ name }: SshHost, stdout: string, stderr: string): ExpectedError {
	const refusal = /^.*\bsudo(?:ers)?\b.*$/gm;
	const sudo = stderr.match(refusal)?.at(-1);
	return new ExpectedError(
		sudo === undefined
			? t('{0}: the login did not run the command: {1}', name, lastLineOf(stderr) || lastLineOf(stdout))
			: t('{0}: permission denied. Log in as root, or allow sudo without a password. {1}', name, lastLineOf(sudo)),
	);
}

function sshFailure({ name, destination }: SshHost, stderr: string): ExpectedError {
	const last = lastLineOf(stderr);
	if (/REMOTE HOST IDENTIFICATION HAS CHANGED/.test(stderr)) {
		return new ExpectedError(
			t(
				'{0}: the SSH host key has changed. This can be a man-in-the-middle attack: find the cause before you remove the old key from known_hosts.',
				name,
			),
		);
	}
	if (/host key is known|Host key verification failed/.test(stderr)) {
		return new ExpectedError(
			t('{0}: the SSH host key is unknown. Connect once manually (ssh {1}) and verify the key.', name, destination),
		);
	}
	if (/Permission denied/.test(stderr)) {
		return new ExpectedError(t('{0}: SSH access denied: {1}', name, last));
	}
	const message = t('{0} is not reachable: {1}', name, last || t('ssh exited without an error message.'));
	if (/Connection refused/.test(stderr)) {
		return new RefusedError(message);
	}
	return /Too many authentication failures|Unable to negotiate|bad configuration|Can't open user config/i.test(stderr)
		? new ExpectedError(message)
		: new UnreachableError(message);
}
