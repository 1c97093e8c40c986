import { randomBytes } from 'node:crypto';
import type { Readable } from 'node:stream';
import { answerPrompts, type Prompts } from './askpass.ts';
import { Channel, maxText } from './channel.ts';
import { openLine, sessionCommand, sessionScript } from './session-script.ts';
import type { HostSecrets, SshHost } from './ssh-host.ts';
import { connectionLost, inWords, loginFailure, startOnHost, textOf, type Ran, type SshProcess } from './ssh.ts';

/**
 * One login with one `ssh`, in which many commands and connections run at once. It needs neither connection sharing nor port
 * forwarding, and writes no file on the host. Commands run as root if the login or sudo allows it. It never logs in again.
 */
export class HostSession {
	readonly host: SshHost;
	readonly #secrets: HostSecrets | undefined;
	readonly #folder: string | undefined;
	readonly #id = randomBytes(6).toString('hex');
	readonly #channels = new Map<number, Channel>();
	readonly #closing = new AbortController();
	#login: Promise<void> | undefined;
	#child: SshProcess | undefined;
	#hasBash = false;
	#count = 0;
	#lost: Error | undefined;
	#roundTripMs = Infinity;

	/** `folder` is for the script that answers the prompts of `ssh`. */
	constructor(host: SshHost, secrets?: HostSecrets, folder?: string) {
		this.host = host;
		this.#secrets = secrets;
		this.#folder = folder;
	}

	/** The time that the network path to the host adds to each request; 0 before the first command. */
	get roundTripMs(): number {
		return Number.isFinite(this.#roundTripMs) ? this.#roundTripMs : 0;
	}

	/** Throws `ExpectedError` if the login fails, or if the signal of the first call ends it. */
	logIn(signal: AbortSignal): Promise<void> {
		return (this.#login ??= this.#start(signal));
	}

	/** Throws `ExpectedError` if the command did not run to its end. `into` receives the output instead of the result. */
	async run(argv: readonly string[], signal: AbortSignal, into?: (output: Readable) => Promise<void>): Promise<Ran> {
		signal.throwIfAborted();
		const channel = await this.open(argv, signal);
		try {
			channel.endInput();
			const stdout = await (into ? into(channel.stdout).then(() => '') : textOf(channel.stdout));
			await channel.until(() => channel.hasEnded);
			const { code, stderr, failure } = channel;
			if (failure !== undefined || code === undefined) {
				throw inWords(failure ?? connectionLost(this.host, stderr), this.host);
			}
			return { code, stdout, stderr };
		} finally {
			channel.close();
		}
	}

	/** Starts a command. The signal closes its channel. */
	async open(argv: readonly string[], signal: AbortSignal): Promise<Channel> {
		await this.logIn(signal);
		if (this.#lost !== undefined || signal.aborted) {
			throw inWords(this.#lost ?? signal.reason, this.host);
		}
		const number = ++this.#count;
		const send = (line: string): void => void this.#child?.stdin.write(line);
		const channel = new Channel(number, this.#hasBash ? send : undefined);
		// Node.js warns if more than ten listen to one signal.
		const own = AbortSignal.any([signal]);
		const abort = (): void => channel.close(signal.reason);
		own.addEventListener('abort', abort);
		this.#channels.set(number, channel);
		const sentAt = performance.now();
		send(openLine(number, argv, this.#hasBash));
		void (async () => {
			if (await channel.until(() => channel.hasStarted)) {
				this.#roundTripMs = Math.min(this.#roundTripMs, performance.now() - sentAt);
			}
			await channel.until(() => channel.hasEnded);
			own.removeEventListener('abort', abort);
			this.#channels.delete(number);
		})();
		return channel;
	}

	/** The shell on the host ends with its input, and so do the connections of its channels. */
	close(): void {
		this.#closing.abort();
	}

	async #start(signal: AbortSignal): Promise<void> {
		signal.throwIfAborted();
		const abort = (): void => this.close();
		signal.addEventListener('abort', abort);
		const prompts = await answerPrompts(this.#secrets, this.#folder);
		try {
			const host = { ...this.host, sudo: false };
			this.#child = await startOnHost(host, sessionCommand, { signal: this.#closing.signal }, prompts);
			this.#child.stdin.write(sessionScript(this.#id));
			await this.#follow(this.#child, prompts);
		} catch (error) {
			throw inWords(error, this.host);
		} finally {
			signal.removeEventListener('abort', abort);
			await prompts.forget();
		}
	}

	/** Hands each line to its channel. Resolves when the shell is ready. */
	#follow(child: SshProcess, prompts: Prompts): Promise<void> {
		const format = new RegExp(`${this.#id} (\\d+) (\\w+) (.*)$`, 's');
		let [rest, greeting, stderr] = ['', '', ''];
		return new Promise((resolve, reject) => {
			const end = (beforeLogin: Error): void => {
				reject(beforeLogin);
				this.#lost ??= connectionLost(this.host, stderr);
				this.#channels.forEach(channel => channel.close(this.#lost));
				// A shared connection holds these streams, so they stay open after `ssh` was killed.
				[child.stdin, child.stdout, child.stderr].forEach(stream => stream.destroy());
			};
			child.on('error', end);
			child.once('close', exit => end(loginFailure(this.host, exit, `${greeting}\n${rest}`, stderr, prompts)));
			child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = `${stderr}${text}`.slice(-maxText)));
			child.stdout.setEncoding('utf8').on('data', (text: string) => {
				const lines = `${rest}${text}`.split('\n');
				rest = lines.pop()?.slice(-maxText) ?? '';
				for (const line of lines) {
					const [, number, kind, content = ''] = format.exec(line) ?? [];
					if (kind === undefined) {
						greeting = line.trim() || greeting;
					} else if (kind === 'ready') {
						this.#hasBash = content === 'bash';
						stderr = '';
						resolve();
					} else {
						this.#channels.get(Number(number))?.receive(kind, content);
					}
				}
			});
		});
	}
}
