import { Duplex } from 'node:stream';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Dial, TlsRequest } from '../access.ts';
import type { ProbeError } from '../request-failure.ts';
import { ClosedHandshakeError } from '../socket.ts';
import type { Channel } from './channel.ts';
import type { HostSession } from './session.ts';
import {
	connectedMark,
	connectFailure,
	tlsFailure,
	tunnelCommand,
	tunnelFailure,
	type RemoteIdentity,
} from './tunnel-script.ts';

export type TunnelSession = Pick<HostSession, 'open' | 'roundTripMs'>;

/** Opens connections from a host, each in a channel of its session. TLS with a client certificate ends on that host. */
export class Tunnel {
	readonly #session: TunnelSession;
	readonly #name: string;

	constructor(session: TunnelSession, name: string) {
		this.#session = session;
		this.#name = name;
	}

	get roundTripMs(): number {
		return this.#session.roundTripMs;
	}

	/** `startMs` is the time limit for the start of a channel. A later timeout is that of the server. */
	dialAs(identity: RemoteIdentity, startMs: number): Dial {
		const name = this.#name;
		return async (host, port, signal, tls) => {
			const channel = await this.#session
				.open(tunnelCommand(host, port, identity, tls), signal)
				.catch((error: unknown) => Promise.reject(tunnelFailure(name, messageOf(error))));
			const timer = setTimeout(() => channel.close(new Error(t('The request timed out.'))), startMs);
			await channel.until(() => channel.hasStarted);
			clearTimeout(timer);
			if (!(await channel.until(() => channel.stderr.includes(connectedMark)))) {
				throw channel.failure === undefined
					? connectFailure(name, host, channel.stderr)
					: tunnelFailure(name, messageOf(channel.failure));
			}
			return streamOf(channel, name, tls, signal);
		};
	}
}

/** A failure of TLS or of the session is the error of the stream. */
function streamOf(channel: Channel, name: string, tls: TlsRequest | undefined, signal: AbortSignal): Duplex {
	const { stdout } = channel;
	const stream = new Duplex({
		allowHalfOpen: false,
		read: () => stdout.resume(),
		write(chunk: Buffer, _encoding, done) {
			channel.write(chunk);
			done();
		},
		destroy(error, done) {
			channel.close();
			done(error);
		},
	});
	stdout.on('data', (chunk: Buffer) => stream.push(chunk) || stdout.pause());
	stdout.once('end', () => {
		const isLost = channel.failure !== undefined && channel.failure !== signal.reason;
		const failure = isLost ? tunnelFailure(name, messageOf(channel.failure)) : tls && failureOf(channel.stderr);
		return failure ? stream.destroy(failure) : stream.push(null);
	});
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
