import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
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
import { framed, loginCommand, type Frame } from './frame.ts';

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

/** Exit code of `ssh` itself. */
const sshFailed = 255;
/** Limit for output that is read as text. */
const maxBytes = 64 * 1024 * 1024;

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
		const ended = new Promise<number>((resolve, reject) => {
			child.once('error', reject);
			child.once('close', code => resolve(code ?? sshFailed));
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
			throw new ExpectedError(
				t('{0}: the connection was lost while the command ran. {1}', host.name, lastLineOf(stderr)),
			);
		}
		throw exit === sshFailed ? sshFailure(host, frame.stderr.before) : notRun(host, frame.stdout, frame.stderr);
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
	const options = [
		...(await sharingOptions(sharing)),
		...(await sessionOptions(signal)),
		...optionsOf(host, prompts.isAnswering),
	];
	return startProgram('ssh', [...options, loginCommand(commandOf(host, argv))], {
		env: { ...process.env, ...prompts.env },
		stdio: ['pipe', 'pipe', 'pipe'],
		signal,
	});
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
		[sshVersion] = await Promise.all([textOf(child.stderr), once(child, 'close')]);
	}
	const [, major = 0, minor = 0] = /OpenSSH\D+(\d+)\.(\d+)/.exec(sshVersion)?.map(Number) ?? [];
	const release = major * 100 + minor;
	return [
		...(release >= 706 ? ['-oRemoteCommand=none'] : []),
		...(release >= 807 ? ['-oSessionType=default', '-oStdinNull=no', '-oForkAfterAuthentication=no'] : []),
	];
}

/** The maximum length of a socket path on Linux and macOS; `%C` expands to 40 characters, and ssh appends 17 temporarily. */
const longestSocketPath = 103;

/** Keeps a connection open for some seconds after a command, because a plan runs many. */
async function sharingOptions(folder: string | undefined): Promise<string[]> {
	const tooLong = folder === undefined || Buffer.byteLength(`${folder}/`) + 40 + 17 > longestSocketPath;
	// Versions of ssh differ in how these characters are escaped.
	if (tooLong || /["\\$]/.test(folder) || process.platform === 'win32') {
		return [];
	}
	await mkdir(folder, { recursive: true, mode: 0o700 });
	return ['-oControlMaster=auto', `-oControlPath="${folder.replaceAll('%', '%%')}/%C"`, '-oControlPersist=15'];
}

function commandOf({ sudo }: SshHost, argv: readonly string[]): readonly string[] {
	return sudo ? ['sudo', '-n', '--', ...argv] : argv;
}

async function textOf(stream: AsyncIterable<Buffer>): Promise<string> {
	const chunks: Buffer[] = [];
	let bytes = 0;
	for await (const chunk of stream) {
		chunks.push(chunk);
		bytes += chunk.length;
		if (bytes > maxBytes) {
			throw new ExpectedError(t('The command printed more than {0} bytes.', maxBytes));
		}
	}
	return Buffer.concat(chunks).toString('utf8');
}

function inWords(error: unknown, { name }: SshHost): unknown {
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

/** The login succeeded, but sudo refused, or the account runs no commands. */
function notRun({ name }: SshHost, stdout: Frame, stderr: Frame): ExpectedError {
	const refusal = /^.*\bsudo(?:ers)?\b.*$/gm;
	const sudo = stderr.before.match(refusal)?.at(-1);
	return new ExpectedError(
		sudo === undefined
			? t('{0}: the login did not run the command: {1}', name, lastLineOf(stderr.before) || lastLineOf(stdout.before))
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
	return /Too many authentication failures|Unable to negotiate|bad configuration|Can't open user config/i.test(stderr)
		? new ExpectedError(message)
		: new UnreachableError(message);
}
