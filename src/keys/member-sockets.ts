import type { Duplex } from 'node:stream';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { Etcd3Host } from '../etcd/client/etcd3.ts';
import { MemberClient } from '../etcd/client/member-client.ts';
import { targetOf } from '../etcd/client/target.ts';
import { secureContextOf, type Access } from '../net/access.ts';
import { openSocket, silenceOfTls } from '../net/socket.ts';
import { findResponding } from './key-urls.ts';

/** The URLs at which the cluster can be reached now. */
export type FindUrls = () => Promise<readonly string[]>;

/** Connects to the first endpoint that responds, and to another one after that has stopped or hangs. */
export class MemberSockets implements Etcd3Host {
	readonly timeoutMs: number;
	/** Why the last connection or login failed. */
	failure: ExpectedError | undefined;
	/** The one in use is first. */
	#urls: readonly string[];
	readonly #findUrls: FindUrls | undefined;
	readonly #sockets = new Set<Duplex>();
	#changedAt = -Infinity;
	#leaving: Promise<void> | undefined;
	readonly #access: Access;
	readonly #closed = new AbortController();
	#token: Promise<string | undefined> | undefined;
	/** A token that the user gave cannot be renewed. */
	#isTokenRejected = false;

	constructor(urls: readonly string[], access: Access, timeoutMs: number, findUrls?: FindUrls) {
		this.#urls = urls;
		this.#findUrls = findUrls;
		this.#access = access;
		this.timeoutMs = timeoutMs;
	}

	get url(): string | undefined {
		return this.#urls[0];
	}

	get hasJustChanged(): boolean {
		return performance.now() - this.#changedAt < this.timeoutMs;
	}

	/** Changes to another member if the one at `url` does not respond. Returns whether another one is in use now. */
	async leave(url: string | undefined): Promise<boolean> {
		if (url === this.url && !this.#closed.signal.aborted) {
			this.#leaving ??= this.#findOther().finally(() => (this.#leaving = undefined));
			await this.#leaving;
		}
		return url !== this.url;
	}

	async #findOther(): Promise<void> {
		const { timeoutMs } = this;
		const signal = AbortSignal.any([this.#closed.signal, AbortSignal.timeout(timeoutMs)]);
		const responding =
			this.#urls.length > 1 ? await findResponding(this.#urls, this.#access, { timeoutMs, signal }) : undefined;
		try {
			const url = responding ?? (await this.#findUrls?.())?.find(each => !this.#urls.includes(each));
			if (url !== undefined) {
				this.#use(url);
			}
		} catch (error) {
			this.failure = new ExpectedError(messageOf(error));
		}
	}

	/** Ends the connections to the member before, so that the library connects again. */
	#use(url: string): void {
		if (url !== this.url) {
			this.#urls = [url, ...this.#urls.filter(each => each !== url)];
			this.#changedAt = performance.now();
			this.#sockets.forEach(socket => socket.destroy());
		}
	}

	close(): void {
		this.#closed.abort();
	}

	async open(): Promise<Duplex> {
		const opened = await this.#first(async (url, signal) => {
			const target = targetOf(url, this.#access);
			const context = target.url.protocol === 'https:' ? secureContextOf(this.#access) : undefined;
			const { socket } = await openSocket(target.url, target.access, context, 'h2', signal);
			// The library only sees that the relay disconnects. TLS 1.3 rejects a client certificate after the handshake.
			let hasResponded = false;
			socket.pause().once('data', () => (hasResponded = true));
			// A member that hangs still accepts connections, and a watch has no deadline that would end its wait.
			const check = () => (hasResponded || socket.destroyed ? undefined : this.leave(url));
			setTimeout(() => void check(), this.timeoutMs).unref();
			return socket.on('error', error => {
				const reason = context && !hasResponded ? silenceOfTls(error, this.#access) : error;
				this.failure = new ExpectedError(t('{0}: {1}', url, reason.message));
			});
		});
		this.#sockets.add(opened.once('close', () => this.#sockets.delete(opened)));
		return opened;
	}

	token(): Promise<string | undefined> {
		if (this.#isTokenRejected) {
			return Promise.reject(new ExpectedError(t('The token is invalid or has expired.')));
		}
		const login = async (url: string, signal: AbortSignal) => {
			const client = new MemberClient(url, this.#access, { timeoutMs: this.timeoutMs, signal });
			return client.token().finally(() => client.close());
		};
		this.#token ??=
			(this.#access.user ?? this.#access.token) === undefined ? Promise.resolve(undefined) : this.#first(login);
		this.#token.catch(() => this.forgetToken());
		return this.#token;
	}

	forgetToken(isRejected = false): void {
		this.#isTokenRejected ||= isRejected && this.#access.token !== undefined;
		this.#token = undefined;
	}

	async #first<T>(work: (url: string, signal: AbortSignal) => Promise<T>): Promise<T> {
		const reasons: string[] = [];
		for (const url of this.#urls) {
			// The signal also ends an open connection, so the time limit must not outlast the attempt.
			const late = new AbortController();
			const timer = setTimeout(() => late.abort(), this.timeoutMs).unref();
			try {
				const result = await work(url, AbortSignal.any([this.#closed.signal, late.signal]));
				this.failure = undefined;
				this.#use(url);
				return result;
			} catch (error) {
				reasons.push(t('{0}: {1}', url, messageOf(error)));
			} finally {
				clearTimeout(timer);
			}
		}
		this.failure = new ExpectedError([t('No member responded.'), ...reasons].join(' '));
		throw this.failure;
	}
}
