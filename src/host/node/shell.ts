import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { startProgram } from '../../base/node/start-program.ts';
import { extraPath } from '../../net/ssh/frame.ts';
import type { HostSession } from '../../net/ssh/session.ts';
import type { HostSecrets, SshHost } from '../../net/ssh/ssh-host.ts';
import { runOnHost, succeedOnHost, type Ran } from '../../net/ssh/ssh.ts';

/** Runs commands on one host. */
export interface HostShell {
	readonly name: string;
	/** `into` receives the output instead of the result. Throws `ExpectedError` if the command did not run to its end. */
	run(argv: readonly string[], options?: ShellOptions): Promise<Ran>;
}

interface ShellOptions {
	readonly timeoutMs?: number;
	/** Not for `sessionShell`. */
	readonly stdin?: string | undefined;
	readonly into?: (output: Readable) => Promise<void>;
}

interface Login {
	readonly secrets: HostSecrets | undefined;
	readonly signal: AbortSignal;
	/** Folder for the sockets of shared connections. */
	readonly sharing: string;
}

/** Time limit for commands that do not copy data. */
export const lookMs = 30_000;

/** A shell of root, who alone sees all files and processes. `host` says whether that takes sudo. */
export async function openRootShell(given: SshHost, login: Login): Promise<HostShell & { readonly host: SshHost }> {
	if (given.isLocal) {
		return { ...localShell(given.name, login.signal), host: given };
	}
	const signal = within(login.signal, lookMs);
	const user = await succeedOnHost({ ...given, sudo: false }, ['id', '-u'], { ...login, signal });
	const host = { ...given, sudo: user.trim() !== '0' };
	return { ...shellOn(host, login), host };
}

/** A shell on a host of a plan, which can be this machine. */
export function shellOn(host: SshHost, login: Login): HostShell {
	if (host.isLocal) {
		return localShell(host.name, login.signal);
	}
	return {
		name: host.name,
		run: (argv, { timeoutMs, ...options } = {}) =>
			runOnHost(host, argv, { ...login, ...options, signal: within(login.signal, timeoutMs) }),
	};
}

/** A shell that needs no further login. It is for reading: every command has a time limit. */
export function sessionShell(session: HostSession, signal: AbortSignal): HostShell {
	return {
		name: session.host.name,
		run: (argv, { timeoutMs = lookMs, into } = {}) => session.run(argv, within(signal, timeoutMs), into),
	};
}

/** A shell on this machine, with the rights of this process. */
export function localShell(name: string, signal: AbortSignal): HostShell {
	return {
		name,
		async run([program = '', ...args], { timeoutMs, into, stdin } = {}) {
			const child = startProgram(program, args, {
				env: { ...process.env, PATH: `${process.env['PATH'] ?? '/usr/bin:/bin'}:${extraPath}` },
				stdio: ['pipe', 'pipe', 'pipe'],
				signal: within(signal, timeoutMs),
			});
			// If the command does not read its input, its exit tells why.
			child.stdin.on('error', () => child.stdin.destroy());
			child.stdin.end(stdin);
			const output = into ? into(child.stdout).then(() => '') : text(child.stdout);
			try {
				const [stdout, stderr] = await Promise.all([output, text(child.stderr), once(child, 'close')]);
				return { code: child.exitCode ?? 1, stdout, stderr };
			} catch (error) {
				throw new ExpectedError(t('{0}: {1}', name, messageOf(error)));
			}
		},
	};
}

function within(signal: AbortSignal, timeoutMs: number | undefined): AbortSignal {
	return timeoutMs === undefined ? signal : AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
}
