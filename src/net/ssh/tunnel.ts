import { randomUUID } from 'node:crypto';
import { Duplex } from 'node:stream';
import { messageOf } from '../../base/errors.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { t } from '../../base/localize.ts';
import { turnsOf } from '../../base/turns.ts';
import type { Dial, TlsRequest } from '../access.ts';
import type { ProbeError } from '../request-failure.ts';
import { ClosedHandshakeError } from '../socket.ts';
import { answerPrompts } from './askpass.ts';
import type { SshHost } from './ssh-host.ts';
import { startOnHost, type SshProcess, type SshRun } from './ssh.ts';
import {
	connectedMark,
	connectFailure,
	tlsFailure,
	tunnelCommand,
	tunnelFailure,
	type RemoteIdentity,
} from './tunnel-script.ts';

export type TunnelLogin = Pick<SshRun, 'secrets' | 'sharing'>;

/** sshd drops logins when 10 are incomplete (`MaxStartups`). Beyond `MaxSessions`, ssh logs in again by itself. */
const maxStarting = 6;
/** Characters that are kept of standard error and of the output of login scripts. */
const maxText = 16_384;

/** Opens connections from a host, each in an ssh session. TLS with a client certificate ends on that host. */
export class Tunnel {
	readonly #host: SshHost;
	readonly #login: TunnelLogin;
	readonly #inTurn = turnsOf(maxStarting);
	#roundTripMs = Infinity;

	constructor(host: SshHost, login: TunnelLogin) {
		this.#host = host;
		this.#login = login;
	}

	/** The time that the network path to the host adds to each request; 0 before the first connection. */
	get roundTripMs(): number {
		return Number.isFinite(this.#roundTripMs) ? this.#roundTripMs : 0;
	}

	/** `startMs` is the time limit for the start of a session. A later timeout is that of the server. */
	dialAs(identity: RemoteIdentity, startMs: number): Dial {
		return async (host, port, signal, tls) => {
			const { name } = this.#host;
			const id = randomUUID();
			const late = new AbortController();
			const timer = setTimeout(() => late.abort(), startMs);
			const own = AbortSignal.any([signal, late.signal]);
			const session = await this.#inTurn(() => this.#start(tunnelCommand(id, host, port, identity, tls), id, own))
				.catch((error: unknown) => {
					throw tunnelFailure(name, late.signal.aborted ? t('The request timed out.') : messageOf(error));
				})
				.finally(() => clearTimeout(timer));
			return connected(session, name, host, tls);
		};
	}

	async #start(argv: readonly string[], id: string, signal: AbortSignal): Promise<Session> {
		signal.throwIfAborted();
		const prompts = await answerPrompts(this.#login.secrets, this.#login.sharing);
		try {
			const session = new Session(await startOnHost(this.#host, argv, { ...this.#login, signal }, prompts));
			await session.skipTo(`${id}-begin`);
			const sentAt = performance.now();
			session.child.stdin.write('\n');
			await session.skipTo('.');
			this.#roundTripMs = Math.min(this.#roundTripMs, performance.now() - sentAt);
			return session;
		} finally {
			await prompts.forget();
		}
	}
}

/** A running `ssh`, with the end of its standard error. */
class Session {
	readonly child: SshProcess;
	stderr = '';
	/** Resolves when standard error is complete. Unread output would delay the event `close` of the process. */
	readonly ended: Promise<void>;

	constructor(child: SshProcess) {
		this.child = child;
		const note = (text: string): void => {
			this.stderr = `${this.stderr}${text}`.slice(-maxText);
		};
		child.stderr.setEncoding('utf8').on('data', note);
		child.on('error', error => note(`\n${error.message}`));
		child.stdin.on('error', error => note(`\n${error.message}`));
		this.ended = new Promise(resolve => child.stderr.once('close', resolve));
		// A shared connection holds the streams of a session, so they stay open after its `ssh` was killed.
		child.once('error', () => this.close());
	}

	/** Drops the output up to the end of `mark`. Throws if the session ends first. */
	skipTo(mark: string): Promise<void> {
		const { stdout } = this.child;
		return new Promise((resolve, reject) => {
			let seen: Buffer = Buffer.alloc(0);
			const onData = (chunk: Buffer): void => {
				seen = Buffer.concat([seen.subarray(-maxText), chunk]);
				const at = seen.indexOf(mark);
				if (at >= 0) {
					stdout.pause().off('data', onData);
					stdout.unshift(seen.subarray(at + mark.length));
					resolve();
				}
			};
			stdout.on('data', onData).resume();
			void this.ended.then(() => reject(new Error(wholeMessage(this.stderr.trim().split('\n').at(-1) ?? ''))));
		});
	}

	/** False if the session ends without it. */
	prints(mark: string): Promise<boolean> {
		return new Promise(resolve => {
			const look = (): void => {
				if (this.stderr.includes(mark)) {
					resolve(true);
				}
			};
			look();
			this.child.stderr.on('data', look);
			void this.ended.then(() => resolve(false));
		});
	}

	close(): void {
		const { stdin, stdout, stderr } = this.child;
		[stdin, stdout, stderr].forEach(stream => stream.destroy());
		this.child.kill();
	}
}

/** The stream, as soon as there is a TCP connection. A failure of TLS is its error. */
async function connected(session: Session, name: string, host: string, tls: TlsRequest | undefined): Promise<Duplex> {
	if (!(await session.prints(connectedMark))) {
		session.close();
		throw connectFailure(name, host, session.stderr.replace(/^(mux_client|ControlSocket).*\n/gm, ''));
	}
	const { stdin, stdout } = session.child;
	const stream = new Duplex({
		allowHalfOpen: false,
		read: () => stdout.resume(),
		// The end of the session reports why it cannot be written to.
		write: (chunk: Buffer, _encoding, done) => stdin.write(chunk, () => done()),
		destroy(error, done) {
			session.close();
			done(error);
		},
	});
	stdout.on('data', (chunk: Buffer) => stream.push(chunk) || stdout.pause());
	const drained = new Promise(resolve => stdout.once('close', resolve));
	void Promise.all([session.ended, drained]).then(() => {
		const failure = tls && failureOf(session.stderr);
		return failure ? stream.destroy(failure) : stream.push(null);
	});
	stdout.resume();
	// An unused connection has no other listener. Those who use it get the error.
	stream.on('error', () => stream.destroy());
	// The HTTP agent and HTTP/2 call these methods of a socket.
	const same = (): Duplex => stream;
	return Object.assign(stream, { setKeepAlive: same, setTimeout: same, setNoDelay: same, ref: same, unref: same });
}

function failureOf(stderr: string): ProbeError | undefined {
	const closed = t('The server closed the connection during the TLS handshake.');
	return (
		tlsFailure(stderr) ??
		(stderr.includes('CONNECTION ESTABLISHED') ? undefined : new ClosedHandshakeError('tls', closed))
	);
}
