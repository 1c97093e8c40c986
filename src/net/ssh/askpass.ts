import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeOwnFile } from '../../base/node/write-file.ts';
import type { HostKey } from './login-questions.ts';
import type { HostSecrets } from './ssh-host.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';

const isWindows = process.platform === 'win32';

export interface Prompts {
	readonly env: NodeJS.ProcessEnv;
	/** Whether there is a password or a passphrase. */
	readonly isAnswering: boolean;
	readonly asksForKey: boolean;
	/** Gives the password only to this process. The `ssh` for a jump host is another one, and inherits the environment. */
	restrictTo(pid: number | undefined): void;
	/** Whether another process has asked for a password. */
	hasRefused(): boolean;
	/** Whether the host has shown a key of another type than the known one. */
	knowsOtherKey(): boolean;
	forget(): Promise<void>;
}

/**
 * Answers the prompts of `ssh` without a terminal. `ssh` starts a script that asks this process over a local
 * connection, so the secret is never in a file, argument, or environment variable. The script is below `parent`, if the
 * caller has a folder: hardened machines run no programs in the temporary one.
 */
export async function answerPrompts(
	secrets: HostSecrets | undefined,
	parent = tmpdir(),
	askToTrust?: (key: HostKey) => Promise<boolean>,
): Promise<Prompts> {
	const isAnswering = secrets?.password !== undefined || secrets?.passphrase !== undefined;
	if (!isAnswering && !askToTrust) {
		return {
			env: {},
			isAnswering,
			asksForKey: false,
			restrictTo: () => undefined,
			hasRefused: () => false,
			knowsOtherKey: () => false,
			forget: async () => undefined,
		};
	}
	await mkdir(parent, { recursive: true, mode: 0o700 });
	const token = randomUUID();
	let mayAsk = (_pid: number): boolean => true;
	let hasRefused = false;
	let knowsOtherKey = false;
	const choose = async (pid: number, prompt: string): Promise<string | undefined> => {
		// A passphrase opens a key on this machine. The prompt of a server starts with its name, so it cannot pass for this one.
		if (prompt.startsWith('Enter passphrase for ')) {
			return secrets?.passphrase;
		}
		if (prompt.startsWith('The authenticity of host ')) {
			knowsOtherKey ||= prompt.includes('keys of different type are already known');
			const key = parseHostKey(prompt);
			return key && !knowsOtherKey && (await askToTrust?.(key)) ? 'yes' : 'no';
		}
		if (!/password/i.test(prompt)) {
			return undefined;
		}
		hasRefused ||= !mayAsk(pid);
		return mayAsk(pid) ? secrets?.password : undefined;
	};
	const server = createServer({ allowHalfOpen: true }, socket => answer(socket, token, choose)).unref();
	await once(server.listen(0, '127.0.0.1'), 'listening');
	// The type of an address for a server that listens on a port.
	const { port } = server.address() as AddressInfo;
	const folder = await mkdtemp(join(parent, 'quorum-ssh-'));
	const script = join(folder, isWindows ? 'askpass.cjs' : 'askpass');
	await writeOwnFile(script, async file => {
		await file.chmod(0o700);
		await file.writeFile(isWindows ? preloadFor(port, token) : scriptFor(port, token));
	});
	return {
		env: { ...variablesFor(script), SSH_ASKPASS_REQUIRE: 'force', DISPLAY: process.env['DISPLAY'] ?? ':0' },
		isAnswering,
		asksForKey: askToTrust !== undefined,
		restrictTo(own) {
			mayAsk = pid => pid === own;
		},
		hasRefused: () => hasRefused,
		knowsOtherKey: () => knowsOtherKey,
		async forget() {
			server.close();
			await rm(folder, { recursive: true, force: true });
		},
	};
}

function parseHostKey(prompt: string): HostKey | undefined {
	const host = /^The authenticity of host '([^'\n]+)'/.exec(prompt)?.[1];
	// On Windows, the prompt arrives as a path.
	const [, type, fingerprint] =
		/^([\w-]+) key fingerprint is:? (SHA256:[\w+/]{43}|MD5:[\da-f:]{47})/m.exec(prompt.replaceAll('\\', '/')) ?? [];
	return host && type && fingerprint ? { host, type, fingerprint } : undefined;
}

/** The token excludes other users of this machine. */
function answer(
	socket: Socket,
	token: string,
	choose: (pid: number, prompt: string) => Promise<string | undefined>,
): void {
	let question = '';
	socket.setTimeout(10_000, () => socket.destroy());
	// `ssh` exited during the prompt.
	socket.on('error', () => socket.destroy());
	socket.on('data', data => (question = `${question}${String(data)}`.slice(0, 10_000)));
	socket.on('end', () => {
		const [, given, pid, prompt = ''] = /^(\S+) (\d+) (.*)$/s.exec(question) ?? [];
		if (given !== token) {
			socket.end();
			return;
		}
		// The user can take long to compare a fingerprint.
		socket.setTimeout(0);
		choose(Number(pid), prompt).then(
			(text = '') => socket.end(text),
			() => socket.destroy(),
		);
	});
}

/**
 * Gets the answer to a prompt from the process that started `ssh`, and prints it. Runs in a separate process, from its
 * source text. The token is in the environment, because other users can read arguments. After it comes the
 * ID of the `ssh` that asks.
 */
export function askForAnswer(prompt: string | undefined, load: typeof process.getBuiltinModule): void {
	const [port, token, pid] = (process.env['QUORUM_ASKPASS'] ?? '').split(' ');
	const net = load('node:net');
	const socket = net.connect(Number(port), '127.0.0.1', () => socket.end(`${token} ${pid} ${prompt}`));
	let answer = '';
	socket.on('data', data => (answer += String(data)));
	socket.on('error', () => process.exit(1));
	socket.on('end', () => (answer === '' ? process.exit(1) : process.stdout.write(`${answer}\n`)));
}

const asking = `(${askForAnswer.toString()})(process.argv[1], require)`;

/** In VS Code, `process.execPath` is Electron, which needs `ELECTRON_RUN_AS_NODE` to run as Node.js. */
function scriptFor(port: number, token: string): string {
	const command = shellCommand([process.execPath, '-e', asking]);
	return `#!/bin/sh\nQUORUM_ASKPASS='${port} ${token}'" $PPID" ELECTRON_RUN_AS_NODE=1 exec ${command} -- "$1"\n`;
}

/**
 * Windows cannot start a script, and a batch file would give the prompt, which a server can choose, to cmd.exe. So `ssh`
 * starts Node.js itself, which loads the script first.
 */
function variablesFor(script: string): NodeJS.ProcessEnv {
	return isWindows
		? { SSH_ASKPASS: process.execPath, ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: `--require ${JSON.stringify(script)}` }
		: { SSH_ASKPASS: script };
}

/** Node.js has turned the prompt into the path of a program. The script must end the process before that is loaded. */
function preloadFor(port: number, token: string): string {
	return `const prompt = require('node:path').relative('.', process.argv[1] ?? '.');
const env = { ...process.env, NODE_OPTIONS: '', QUORUM_ASKPASS: '${port} ${token} ' + process.ppid };
const args = ['-e', ${JSON.stringify(asking)}, '--', prompt];
const { status, stdout } = require('node:child_process').spawnSync(process.execPath, args, { env, windowsHide: true });
require('node:fs').writeSync(1, stdout ?? '');
process.exit(status ?? 1);
`;
}
