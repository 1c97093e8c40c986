import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Channel } from '../ssh/channel.ts';
import type { LoginAnswers } from '../ssh/login-answers.ts';
import { HostSession } from '../ssh/session.ts';
import type { HostSecrets, SshHost } from '../ssh/ssh-host.ts';
import { DeniedError, inWords } from '../ssh/ssh.ts';
import type { Rights } from '../ssh/start-shell.ts';
import type { CommandStreams, Ran } from './command.ts';

/** After this time without a line from the host, a command first makes sure that the session still works. */
const trustedMs = 1000;

interface Login {
	readonly session: HostSession;
	readonly rights: Promise<Rights>;
	isDone: boolean;
	waiting: number;
}

/** The session of one host. If it ends, the commands in it fail, and the next command logs in again. */
export class KeptSession {
	readonly #host: SshHost;
	readonly #secrets: HostSecrets | undefined;
	readonly #answers: LoginAnswers;
	readonly #idleMs: number | undefined;
	readonly #closing = new AbortController();
	#login: Login | undefined;
	/** Why the last login failed. */
	#failure: ExpectedError | undefined;
	#uses = 0;
	#idle: NodeJS.Timeout | undefined;

	/** With `idleMs`, the session ends by itself after that time without a command or connection. */
	constructor(host: SshHost, secrets: HostSecrets | undefined, answers: LoginAnswers, idleMs?: number) {
		this.#host = host;
		this.#secrets = secrets;
		this.#answers = answers;
		this.#idleMs = idleMs;
	}

	get roundTripMs(): number {
		return this.#login?.session.roundTripMs ?? 0;
	}

	async logIn(signal: AbortSignal): Promise<Rights> {
		using _use = this.#use();
		return await (
			await this.#findWorking(signal)
		).rights;
	}

	async run(argv: readonly string[], signal: AbortSignal, streams: CommandStreams = {}): Promise<Ran> {
		using _use = this.#use();
		const { session } = await this.#findWorking(signal);
		if (streams.file === undefined) {
			return await session.run(argv, signal, streams);
		}
		// The shell of a session reads its input byte by byte, which is too slow for a snapshot.
		const own = new HostSession(this.#host, this.#secrets, this.#answers);
		return await own.run(argv, signal, streams).finally(() => own.close());
	}

	/** Clients open many connections, so none of them repeats a login that has failed. */
	async open(argv: readonly string[], signal: AbortSignal): Promise<Channel> {
		using _use = this.#use();
		if (this.#failure) {
			throw this.#failure;
		}
		const channel = await (await this.#awaitLogin(signal)).session.open(argv, signal);
		const use = this.#use();
		void channel.until(() => channel.hasEnded).then(() => use[Symbol.dispose]());
		return channel;
	}

	close(): void {
		clearTimeout(this.#idle);
		this.#closing.abort();
		this.#login?.session.close();
	}

	#use(): Disposable {
		this.#uses++;
		clearTimeout(this.#idle);
		return {
			[Symbol.dispose]: () => {
				if (--this.#uses === 0 && this.#idleMs !== undefined && this.#login?.session.hasEnded === false) {
					this.#idle = setTimeout(() => this.#login?.session.close(), this.#idleMs);
				}
			},
		};
	}

	/** A connection can break unnoticed. A command that is sent into it could not be repeated, because it may have run. */
	async #findWorking(signal: AbortSignal): Promise<Login> {
		const login = await this.#awaitLogin(signal);
		if (login.session.silentMs < trustedMs) {
			return login;
		}
		await login.session.ping(signal);
		return this.#awaitLogin(signal);
	}

	/** Callers share one login, which ends if the last of them gives up. */
	async #awaitLogin(given: AbortSignal): Promise<Login> {
		const signal = AbortSignal.any([given]);
		if (signal.aborted) {
			throw inWords(signal.reason, this.#host);
		}
		const login = this.#login?.session.hasEnded === false ? this.#login : this.#startLogin();
		const { promise: aborted, reject } = Promise.withResolvers<never>();
		const abort = (): void => reject(inWords(signal.reason, this.#host));
		signal.addEventListener('abort', abort);
		login.waiting++;
		try {
			await Promise.race([login.rights, aborted]);
			return login;
		} finally {
			signal.removeEventListener('abort', abort);
			if (--login.waiting === 0 && !login.isDone) {
				login.session.close();
			}
		}
	}

	#startLogin(): Login {
		if (this.#closing.signal.aborted) {
			throw new ExpectedError(t('{0}: the connection is closed.', this.#host.name));
		}
		// A wrong password must not be repeated, because that locks an account.
		if (this.#failure instanceof DeniedError && this.#secrets?.password !== undefined) {
			throw this.#failure;
		}
		const session = new HostSession(this.#host, this.#secrets, this.#answers);
		const login: Login = { session, rights: session.logIn(this.#closing.signal), isDone: false, waiting: 0 };
		const settle = (failure?: unknown): void => {
			login.isDone = true;
			this.#failure = failure instanceof ExpectedError ? failure : undefined;
		};
		login.rights.then(() => settle(), settle);
		return (this.#login = login);
	}
}
