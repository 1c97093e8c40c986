import type { Duplex } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { messageOf } from '../../base/errors.ts';
import type { Handshake, Stage } from '../../model/facts.ts';
import { t } from '../../base/localize.ts';
import { orAborted } from '../../base/or-aborted.ts';
import { detailsOf } from '../../base/node/errors.ts';
import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { secureContextOf, type Access } from '../../net/access.ts';
import { calls, type Call } from './calls.ts';
import { countOwn } from './own-calls.ts';
import { targetOf } from './target.ts';
import { GrpcChannel, type Take } from '../../net/grpc.ts';
import { GrpcError } from '../../net/grpc-codes.ts';
import { createOnlyGrpcError, PageReader, type Page } from '../../net/http.ts';
import { Message } from '../../base/formats/protobuf.ts';
import { deadlineError, lookupError, errorOfCall, ProbeError } from '../../net/request-failure.ts';
import { dialObserved, openSocket, silenceOfTls } from '../../net/socket.ts';

/** Time limit for all requests to one member. */
export interface Budget {
	readonly timeoutMs: number;
	/** Aborted at the end of the budget or by the user. */
	readonly signal: AbortSignal;
}

/** The endpoints that each set of credentials was used for. A learner gets its token from one of them. */
const endpointsByAccess = new WeakMap<Access, Set<string>>();

/** Client for exactly one member, with one gRPC channel and HTTP GET requests. Used for one run. */
export class MemberClient {
	readonly endpoint: string;
	readonly #pages: PageReader;
	readonly #grpc: GrpcChannel;
	readonly #access: Access;
	readonly #given: Access;
	readonly #budget: Budget;
	readonly #closed = new AbortController();
	#connections = 0;
	#hasTimedOutInTunnel = false;
	#hasAddress = false;
	/** The host of the first direct connection. */
	#dialed: string | undefined;
	/** Why an earlier request got no connection. */
	#refusal: ProbeError | undefined;
	/** Set when `dialTimeoutMs` has passed without any connection, so that later requests do not wait again. */
	#lateDial: ProbeError | undefined;
	#front: Promise<Page> | undefined;
	/** Whether the first call got a response of gRPC. */
	#speaksGrpc: Promise<boolean> | undefined;
	#signInAt = 0;
	/** Whether the member has responded to a request without the token, which it has not issued yet. */
	#awaitsSignIn = false;
	#token: Promise<string | undefined> | undefined;

	constructor(endpoint: string, given: Access, budget: Budget, connect = openSocket) {
		const { url, access: own } = targetOf(endpoint, given);
		const dialDirectly: Access['dial'] = (host, port, signal) => {
			this.#dialed ??= host;
			return this.#inDialTime(
				dialObserved(host, port, signal, () => (this.#hasAddress = true)),
				host,
			);
		};
		const dial: Access['dial'] = async (...target) => {
			const socket = await (own.dial ?? dialDirectly)(...target);
			this.#connections++;
			return socket;
		};
		const access = { ...own, dial };
		const context = url.protocol === 'https:' ? secureContextOf(access) : undefined;
		this.endpoint = endpoint;
		this.#access = own;
		this.#given = given;
		this.#budget = budget;
		if (given.user !== undefined) {
			endpointsByAccess.set(given, (endpointsByAccess.get(given) ?? new Set<string>()).add(endpoint));
		}
		this.#pages = new PageReader(url, access, context, connect);
		this.#grpc = new GrpcChannel(url.origin, () => connect(url, access, context, 'h2', this.#closed.signal));
	}

	/** A client for the same member, over the same path, with connections and a time limit of its own. */
	renew(budget: Budget): MemberClient {
		return new MemberClient(this.endpoint, this.#given, budget);
	}

	/** The first page that is requested. Its result shows how far the endpoint is reachable. */
	front(): Promise<Page> {
		this.#front ??= this.page('/version');
		return this.#front;
	}

	/** False through a tunnel, and for a URL that cannot be used. */
	get isDirect(): boolean {
		return this.#access.dial === undefined;
	}

	/** How many it has opened. */
	get connections(): number {
		return this.#connections;
	}

	get #isConnected(): boolean {
		return this.#connections > 0;
	}

	get handshake(): Handshake | undefined {
		return this.#pages.handshake;
	}

	get wasAskedForCertificate(): boolean {
		return this.#pages.wasAskedForCertificate;
	}

	page(path: string, signal = this.#budget.signal): Promise<Page> {
		return this.#getPage(this.#pages.get(path, signal), signal);
	}

	/** Sends `calls.status` through the JSON gateway. */
	statusPage(): Promise<Page> {
		const { signal } = this.#budget;
		return this.#getPage(this.#pages.get('/v3/maintenance/status', signal, { fields: {} }), signal);
	}

	/** A port with only gRPC can close the connection before its first bytes arrive, as a port with TLS does. */
	#getPage(requested: Promise<Page>, signal: AbortSignal): Promise<Page> {
		const page = requested.catch(async (error: unknown) => {
			const wasClosed = error instanceof ProbeError && error.silence.cause === 'may-need-tls';
			throw wasClosed && (await this.#speaksGrpc) ? createOnlyGrpcError() : error;
		});
		return this.#inTime(page, signal);
	}

	/** Throws `ProbeError`. With user and password, requests a token first, once. */
	async call<T>(call: Call<T>): Promise<T> {
		const token = this.token();
		if (this.#access.user === undefined || (call !== calls.status && call !== calls.memberList)) {
			return this.#send(call, await token);
		}
		const patienceMs = Math.max(0, this.#signInAt + this.#budget.timeoutMs / 3 - performance.now());
		const settled = await Promise.race([
			Promise.allSettled([token]),
			setTimeout(patienceMs, undefined, { ref: false }),
		]);
		const [early] = settled ?? [];
		const isStuck = !early || (early.status === 'rejected' && stageOf(early.reason) === 'etcd');
		return isStuck ? this.#callUnsigned(call, token) : this.#send(call, await token);
	}

	/** Signing in needs quorum. A member without it still runs, and older versions tell anyone their status. */
	async #callUnsigned<T>(call: Call<T>, token: Promise<string | undefined>): Promise<T> {
		const answered = () => {
			this.#awaitsSignIn = true;
			// Without a token, later calls wait for the same reason.
			void Promise.allSettled([token]).then(([{ status }]) => (this.#awaitsSignIn = status === 'rejected'));
		};
		try {
			const answer = await this.#send(call);
			answered();
			return answer;
		} catch (error) {
			if (!['authentication', 'permission'].includes(stageOf(error) ?? '')) {
				throw error;
			}
		}
		answered();
		return this.#send(call, await token);
	}

	/**
	 * A streaming call: `take` gets each answer in order, and the member waits while its promise is pending. Throws
	 * `ProbeError`, also midway, the errors of `take`, and the reason of `stop` if that is aborted.
	 */
	async stream<T>(call: Call<T>, stop: AbortSignal, take: Take<T>): Promise<void> {
		const token = await this.token();
		const signal = AbortSignal.any([this.#budget.signal, stop]);
		try {
			await this.#grpc.stream(call.path, call.request, token, signal, answer => take(readAnswer(call, answer)));
		} catch (error) {
			stop.throwIfAborted();
			throw this.#budget.signal.aborted ? this.#deadline() : await this.#silenceOf(error);
		}
	}

	/** Undefined without credentials. */
	async token(): Promise<string | undefined> {
		const { user, password = '', token } = this.#access;
		if ((user ?? token) === undefined) {
			return undefined;
		}
		if (!this.#maySendPassword()) {
			throw new ProbeError(
				'authentication',
				t(
					'The password is not sent to {0}, which does not use TLS: this endpoint was discovered, not entered.',
					this.endpoint,
				),
			);
		}
		if (user === undefined) {
			return token;
		}
		this.#signInAt = this.#token ? this.#signInAt : performance.now();
		this.#token ??= this.#fetchToken(user, password).catch((error: unknown) => {
			// Only rejected credentials are not tried again.
			this.#token = stageOf(error) === 'authentication' ? this.#token : undefined;
			throw error;
		});
		return this.#token;
	}

	close(): void {
		this.#closed.abort();
		void this.#grpc.close();
		this.#pages.close();
	}

	/** `close` ends a connection that is still being opened. */
	async #inDialTime(opening: Promise<Duplex>, host: string): Promise<Duplex> {
		const { dialTimeoutMs: ms } = this.#access;
		if (ms === undefined || this.#isConnected) {
			return opening;
		}
		const late = this.#lateDial ? AbortSignal.abort() : patientTimeout(ms);
		try {
			return await orAborted(opening, late);
		} catch (error) {
			if (!late.aborted) {
				throw error;
			}
			this.#lateDial ??= this.#hasAddress ? deadlineError(ms, false) : lookupError(host, ms);
			throw this.#lateDial;
		}
	}

	#maySendPassword(): boolean {
		return !this.endpoint.startsWith('http:') || this.#access.acceptsPlainHttp === true;
	}

	/** Undefined if authentication is disabled, or no voter issues a token for a learner. The call itself then succeeds or fails. */
	async #fetchToken(user: string, password: string): Promise<string | undefined> {
		try {
			return await this.#send(calls.authenticate(user, password));
		} catch (error) {
			if (error instanceof ProbeError && error.silence.cause === 'unsupported') {
				return this.#fetchTokenFromVoter(user, password);
			}
			if (error instanceof ProbeError && /authentication is not enabled/.test(error.silence.message)) {
				return undefined;
			}
			throw error;
		}
	}

	/** A learner issues no token, but newer patch releases of etcd require one for its status. */
	async #fetchTokenFromVoter(user: string, password: string): Promise<string | undefined> {
		const others = [...(endpointsByAccess.get(this.#given) ?? [])]
			.filter(endpoint => endpoint !== this.endpoint)
			.map(endpoint => new MemberClient(endpoint, this.#given, this.#budget));
		try {
			return await Promise.any(
				others.filter(other => other.#maySendPassword()).map(other => other.#send(calls.authenticate(user, password))),
			);
		} catch (error) {
			if (error instanceof AggregateError && error.errors.every(each => each instanceof ProbeError)) {
				return undefined;
			}
			throw error;
		} finally {
			others.forEach(other => other.close());
		}
	}

	async #send<T>(call: Call<T>, token?: string): Promise<T> {
		const { signal } = this.#budget;
		const sent = countOwn(this.endpoint, call.path, this.#grpc.unary(call.path, call.request, token, signal));
		this.#speaksGrpc ??= sent.then(
			() => true,
			(error: unknown) => error instanceof GrpcError,
		);
		const answer = await this.#inTime(
			sent.catch(async error => {
				throw await this.#silenceOf(error);
			}),
			signal,
		);
		return readAnswer(call, answer);
	}

	async #silenceOf(error: unknown): Promise<unknown> {
		if (error instanceof GrpcError) {
			return errorOfCall(error);
		}
		return error instanceof ProbeError || detailsOf(error).code === 'ABORT_ERR' ? error : this.#broken(error);
	}

	/** The connection failed before gRPC responded. A plain HTTP request often shows the reason. */
	async #broken(error: unknown): Promise<ProbeError> {
		if (detailsOf(error).code.startsWith('ERR_SSL')) {
			return silenceOfTls(error, this.#access);
		}
		try {
			const page = await this.front();
			return /HTTP request to an HTTPS server/.test(page.body)
				? new ProbeError('tls', t('The server uses TLS on this port: use an https:// endpoint.'))
				: new ProbeError('protocol', t('The server does not support gRPC: {0}', messageOf(error)));
		} catch (front) {
			return front instanceof ProbeError ? front : new ProbeError('protocol', messageOf(error));
		}
	}

	/** With a tunnel, it is not known whether the tunnel or the member does not respond. */
	#deadline(): ProbeError {
		if (this.#awaitsSignIn) {
			return new ProbeError('etcd', t('The member runs, but signing in did not complete. That needs quorum.'));
		}
		if (this.#refusal && !this.#isConnected) {
			return this.#refusal;
		}
		if (this.#dialed !== undefined && !this.#hasAddress) {
			return lookupError(this.#dialed, this.#budget.timeoutMs);
		}
		const silence = deadlineError(this.#budget.timeoutMs, this.#isConnected);
		if (this.#access.dial && !this.#access.isTlsRemote && !(this.#access.isTunnelSound && this.#isConnected)) {
			this.#hasTimedOutInTunnel = this.#isConnected;
			return new ProbeError('etcd', silence.message, 'omitted');
		}
		return silence;
	}

	/** A request got no response through an open tunnel, so either the member or the tunnel hangs. */
	get hasTimedOutInTunnel(): boolean {
		return this.#hasTimedOutInTunnel;
	}

	async #inTime<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
		try {
			return await orAborted(work, signal);
		} catch (error) {
			if (!signal.aborted && error instanceof ProbeError && ['dns', 'tcp'].includes(error.silence.stage)) {
				this.#refusal = error;
			}
			throw signal.aborted ? this.#deadline() : error;
		}
	}
}

function stageOf(error: unknown): Stage | undefined {
	return error instanceof ProbeError ? error.silence.stage : undefined;
}

/** An invalid message is an error of this server, not a bug. */
function readAnswer<T>(call: Call<T>, answer: Uint8Array): T {
	try {
		return call.read(new Message(answer));
	} catch (error) {
		if (error instanceof RangeError) {
			throw new ProbeError('protocol', t('The response is not a valid etcd response: {0}', error.message));
		}
		throw error;
	}
}
