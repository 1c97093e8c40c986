import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { stateFolder } from '../../base/node/state-folder.ts';
import { feed, readOutput, type CommandStreams, type Ran } from '../route/command.ts';
import { answerPrompts, type Prompts } from './askpass.ts';
import { Channel, maxText, type Wire } from './channel.ts';
import { lastLine, openLine, pingLine, runLine, sessionCommand, sessionScript } from './session-script.ts';
import type { HostSecrets, SshHost } from './ssh-host.ts';
import { connectionLost, inWords, loginFailure, startOnHost, type SshProcess } from './ssh.ts';

/** As whom the commands on a host run. */
export interface Rights {
	readonly usesSudo: boolean;
	/** What sudo said, if they do not run as root. */
	readonly refusal?: string | undefined;
}

/**
 * One login with one `ssh`, in which many commands and connections run at once. It needs neither connection sharing nor port
 * forwarding, and writes no file on the host. Commands run as root if the login or sudo allows it. It never logs in again.
 */
export class HostSession {
	readonly host: SshHost;
	readonly #secrets: HostSecrets | undefined;
	readonly #id = randomBytes(6).toString('hex');
	readonly #channels = new Map<number, Channel>();
	readonly #pausing = new Set<Channel>();
	readonly #closing = new AbortController();
	readonly #wire: Wire = {
		send: line => void this.#child?.stdin.write(line),
		pause: channel => {
			this.#pausing.add(channel);
			this.#child?.stdout.pause();
		},
		resume: channel => {
			if (this.#pausing.delete(channel) && this.#pausing.size === 0) {
				this.#child?.stdout.resume();
			}
		},
	};
	#login: Promise<Rights> | undefined;
	#child: SshProcess | undefined;
	#rights: Rights = { usesSudo: false };
	#hasBash = false;
	#count = 0;
	#lost: Error | undefined;
	#heardAt = 0;
	#roundTripMs = Infinity;

	constructor(host: SshHost, secrets?: HostSecrets) {
		this.host = host;
		this.#secrets = secrets;
	}

	/** The time that the network path to the host adds to each request; 0 before the first command. */
	get roundTripMs(): number {
		return Number.isFinite(this.#roundTripMs) ? this.#roundTripMs : 0;
	}

	get hasEnded(): boolean {
		return this.#lost !== undefined || this.#closing.signal.aborted;
	}

	/** The time since the host has sent anything. */
	get silentMs(): number {
		return Date.now() - this.#heardAt;
	}

	/** Throws `ExpectedError` if the login fails, or if the signal of the first call ends it. */
	logIn(signal: AbortSignal): Promise<Rights> {
		return (this.#login ??= this.#start(signal));
	}

	/** Throws `ExpectedError` if the command did not run to its end. With a `file`, it must be the only command of the session. */
	async run(argv: readonly string[], signal: AbortSignal, streams: CommandStreams = {}): Promise<Ran> {
		const { stdin = '', file } = streams;
		const channel = await this.#add(signal, false, number =>
			file === undefined ? runLine(number, argv, stdin, this.#hasBash) : lastLine(number, argv),
		);
		try {
			const input = file === undefined ? undefined : this.#sendFile(channel, file);
			const [stdout] = await Promise.all([readOutput(channel.stdout, streams), input]);
			await channel.until(() => channel.hasEnded);
			const { code, stderr, failure } = channel;
			if (failure !== undefined || code === undefined || !channel.hasAllOutput) {
				throw inWords(failure ?? connectionLost(this.host, stderr), this.host);
			}
			return { code, stdout, stderr };
		} finally {
			channel.close();
		}
	}

	/** Starts a command that talks with the caller. The signal closes its channel. */
	open(argv: readonly string[], signal: AbortSignal): Promise<Channel> {
		return this.#add(signal, true, number => openLine(number, argv, this.#hasBash));
	}

	/** Waits until the host has answered, or the session has ended. */
	async ping(signal: AbortSignal): Promise<void> {
		const channel = await this.#add(signal, false, pingLine);
		await channel.until(() => channel.hasEnded);
	}

	/** The shell on the host ends with its input, and so do the connections of its channels. */
	close(): void {
		this.#closing.abort();
	}

	async #add(signal: AbortSignal, hasInput: boolean, lineOf: (number: number) => string): Promise<Channel> {
		await this.logIn(signal);
		if (this.#lost !== undefined || signal.aborted) {
			throw inWords(this.#lost ?? signal.reason, this.host);
		}
		const number = ++this.#count;
		const channel = new Channel(number, this.#wire, hasInput && this.#hasBash);
		// Node.js warns if more than ten listen to one signal.
		const own = AbortSignal.any([signal]);
		const abort = (): void => channel.close(own.reason);
		own.addEventListener('abort', abort);
		this.#channels.set(number, channel);
		const sentAt = performance.now();
		this.#wire.send(lineOf(number));
		void (async () => {
			if (await channel.until(() => channel.hasStarted)) {
				this.#roundTripMs = Math.min(this.#roundTripMs, performance.now() - sentAt);
			}
			await channel.until(() => channel.hasEnded);
			own.removeEventListener('abort', abort);
		})();
		return channel;
	}

	/** Before the start of the command, the shell could read a part of the file as its own input. */
	async #sendFile(channel: Channel, file: string): Promise<void> {
		if (this.#child && (await channel.until(() => channel.hasStarted))) {
			await feed(this.#child.stdin, { file });
		}
	}

	async #start(signal: AbortSignal): Promise<Rights> {
		signal.throwIfAborted();
		const abort = (): void => this.close();
		signal.addEventListener('abort', abort);
		const prompts = await answerPrompts(this.#secrets, join(stateFolder(), 'ssh'));
		try {
			this.#child = await startOnHost(this.host, sessionCommand(this.#id), this.#closing.signal, prompts);
			await this.#follow(this.#child, prompts);
			return this.#rights;
		} catch (error) {
			this.close();
			throw inWords(error, this.host);
		} finally {
			signal.removeEventListener('abort', abort);
			await prompts.forget();
		}
	}

	/** Hands each line to its channel. Resolves when the shell is ready. */
	#follow(child: SshProcess, prompts: Prompts): Promise<void> {
		const format = new RegExp(`${this.#id} (\\d+) (\\w+) ?(.*)$`, 's');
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
				this.#heardAt = Date.now();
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
						this.#receive(Number(number), kind, content);
					}
				}
			});
		});
	}

	#receive(number: number, kind: string, content: string): void {
		if (kind === 'refused') {
			this.#rights = { usesSudo: false, refusal: content };
		} else if (kind === 'shell') {
			this.#rights = { ...this.#rights, usesSudo: content === 'sudo' };
			this.#wire.send(sessionScript(this.#id));
		} else {
			this.#channels.get(number)?.receive(kind, content);
		}
		if (kind === 'end') {
			this.#channels.delete(number);
		}
	}
}
