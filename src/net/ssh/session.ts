import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { stateFolder } from '../../base/node/state-folder.ts';
import { feed, readOutput, type CommandStreams, type Ran } from '../route/command.ts';
import { answerPrompts, type Prompts } from './askpass.ts';
import { Channel, maxText, type Wire } from './channel.ts';
import { LoginAnswers } from './login-answers.ts';
import type { HostKey } from './login-questions.ts';
import { lastLine, openLine, pingLine, runLine, sessionCommand, sessionScript } from './session-script.ts';
import type { HostSecrets, SshHost } from './ssh-host.ts';
import { readSshSettings } from './ssh-settings.ts';
import { connectionLost, inWords, loginFailure, startOnHost, UnknownKeyError, type SshProcess } from './ssh.ts';
import { startShell, type Dialog, type Rights } from './start-shell.ts';

/**
 * One login with one `ssh`, in which many commands and connections run at once. It needs neither connection sharing nor port
 * forwarding, and writes no file on the host. Commands run as root if the login or sudo allows it. It never logs in again.
 */
export class HostSession {
	readonly host: SshHost;
	readonly #secrets: HostSecrets | undefined;
	readonly #answers: LoginAnswers;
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
	#hasBash = false;
	#count = 0;
	#lost: Error | undefined;
	#heardAt = 0;
	#roundTripMs = Infinity;

	constructor(host: SshHost, secrets?: HostSecrets, answers = new LoginAnswers()) {
		this.host = host;
		this.#secrets = secrets;
		this.#answers = answers;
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
		try {
			return await this.#connect().catch((error: unknown) => this.#askForKey(error));
		} catch (error) {
			this.close();
			throw inWords(error, this.host);
		} finally {
			signal.removeEventListener('abort', abort);
		}
	}

	/** Lets `ssh` ask, and so add the key to its own file, unless the user's configuration forbids that. */
	async #askForKey(error: unknown): Promise<Rights> {
		const { signal } = this.#closing;
		const ask = error instanceof UnknownKeyError ? await this.#answers.findKeyQuestion(signal) : undefined;
		if (!ask || /^stricthostkeychecking (?:true|yes)$/m.test(await readSshSettings(this.host, signal))) {
			throw error;
		}
		return this.#connect(ask);
	}

	async #connect(askToTrust?: (key: HostKey) => Promise<boolean>): Promise<Rights> {
		const { signal } = this.#closing;
		const prompts = await answerPrompts(this.#secrets, join(stateFolder(), 'ssh'), askToTrust);
		try {
			this.#child = await startOnHost(this.host, sessionCommand(this.#id), signal, prompts);
			const dialog = this.#follow(this.#child, prompts);
			const rights = await startShell(this.host, dialog, this.#answers, signal);
			dialog.send(sessionScript(this.#id));
			this.#hasBash = (await dialog.next()).content === 'bash';
			return rights;
		} finally {
			await prompts.forget();
		}
	}

	/** Hands each line to its channel. Those of channel 0 belong to the start of the session. */
	#follow(child: SshProcess, prompts: Prompts): Dialog {
		const format = new RegExp(`${this.#id} (\\d+) (\\w+) ?(.*)$`, 's');
		const reports: { kind: string; content: string }[] = [];
		let [rest, greeting, stderr] = ['', '', ''];
		let isReady = false;
		let failure: Error | undefined;
		let wake = (): void => undefined;
		const end = (beforeLogin: Error): void => {
			failure ??= beforeLogin;
			wake();
			if (isReady) {
				this.#lost ??= connectionLost(this.host, stderr);
				this.#channels.forEach(channel => channel.close(this.#lost));
			}
			// A shared connection holds these streams, so they stay open after `ssh` was killed.
			[child.stdin, child.stdout, child.stderr].forEach(stream => stream.destroy());
		};
		const receive = (line: string): void => {
			const [, number, kind, content = ''] = format.exec(line) ?? [];
			if (kind === undefined) {
				greeting = line.trim() || greeting;
			} else if (number === '0') {
				isReady = kind === 'ready';
				stderr = isReady ? '' : stderr;
				reports.push({ kind, content });
				wake();
			} else {
				this.#channels.get(Number(number))?.receive(kind, content);
				if (kind === 'end') {
					this.#channels.delete(Number(number));
				}
			}
		};
		child.on('error', end);
		child.once('close', exit => end(loginFailure(this.host, exit, `${greeting}\n${rest}`, stderr, prompts)));
		child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = `${stderr}${text}`.slice(-maxText)));
		child.stdout.setEncoding('utf8').on('data', (text: string) => {
			this.#heardAt = Date.now();
			const lines = `${rest}${text}`.split('\n');
			rest = lines.pop()?.slice(-maxText) ?? '';
			lines.forEach(receive);
		});
		const next: Dialog['next'] = async () => {
			for (;;) {
				const report = reports.shift();
				if (report) {
					return report;
				}
				if (failure) {
					throw failure;
				}
				await new Promise<void>(resolve => (wake = resolve));
			}
		};
		return { next, send: this.#wire.send };
	}
}
