// Must precede etcd3.
import './etcd3-protocol.ts';
import { InterceptingCall, status, type Interceptor, type StatusObject } from '@grpc/grpc-js';
import { ExponentialBackoff, noop } from 'cockatiel';
import { Etcd3 } from 'etcd3';
import type { Relay } from '../../net/relay.ts';
import { livePaths } from './live-paths.ts';

export type { Etcd3, IKeyValue, Watcher } from 'etcd3';

/** What etcd3 must not decide by itself: who the user is, and how long to wait. */
export interface Etcd3Host {
	/** The token for each call; undefined without a user. */
	token(): Promise<string | undefined>;
	/** The token may have expired. `isRejected`: the member has said so, and the library repeats the call without a limit. */
	forgetToken(isRejected?: boolean): void;
	/** Time limit of a call, except for watches. */
	readonly timeoutMs: number;
}

/** Pings an idle connection, because a watch cannot notice that a member has disappeared. etcd allows one ping per 5 s. */
const keepAliveMs = 10_000;
/** An unused connection is closed, and opened again for the next call. */
const idleMs = 60_000;
const [shortestPauseMs, longestPauseMs] = [200, 5000];
/** etcd accepts requests of up to 1.5 MiB by default, so a page of keys with values is smaller. */
const maxBytes = 64 * 1024 * 1024;

/** The library with our connections. This file is a bundle of its own, so it has no text for users. */
export function openEtcd3({ port, serverName, cert, key }: Relay, host: Etcd3Host): Etcd3 {
	return new Etcd3({
		hosts: `ipv4:127.0.0.1:${port}`,
		credentials: { rootCertificate: cert, certChain: cert, privateKey: key },
		grpcOptions: {
			'grpc.ssl_target_name_override': serverName,
			'grpc.default_authority': serverName,
			// A proxy cannot reach the relay.
			'grpc.enable_http_proxy': 0,
			'grpc.use_local_subchannel_pool': 1,
			'grpc.keepalive_time_ms': keepAliveMs,
			'grpc.keepalive_timeout_ms': host.timeoutMs,
			'grpc.client_idle_timeout_ms': idleMs,
			'grpc.initial_reconnect_backoff_ms': shortestPauseMs,
			'grpc.max_reconnect_backoff_ms': longestPauseMs,
			'grpc.max_receive_message_length': maxBytes,
		},
		// The default refuses calls for 5 s after a member has restarted.
		faultHandling: {
			global: noop,
			host: () => noop,
			watchBackoff: new ExponentialBackoff({ initialDelay: shortestPauseMs, maxDelay: longestPauseMs }).next(),
		},
		defaultCallOptions: ({ isStream }) => ({
			interceptors: [withToken(host, isStream)],
			...(!isStream && { deadline: Date.now() + host.timeoutMs }),
		}),
	});
}

function withToken(host: Etcd3Host, isStream: boolean): Interceptor {
	return (options, next) => {
		if (!livePaths.includes(options.method_definition.path)) {
			throw new Error(`${options.method_definition.path} is not read-only`);
		}
		const call = new InterceptingCall(next(options), {
			start(metadata, _, start) {
				if (isStream) {
					// Otherwise, the watch of a member without a leader stays open and silent.
					metadata.set('hasleader', 'true');
					// A watch with an expired token is canceled for good, unlike other calls, which are repeated.
					host.forgetToken();
				}
				const listener = {
					onReceiveStatus(end: StatusObject, report: (end: StatusObject) => void) {
						if (/invalid auth token/.test(end.details)) {
							host.forgetToken(true);
						}
						report(end);
					},
				};
				host.token().then(
					token => {
						if (token !== undefined) {
							metadata.set('token', token);
						}
						start(metadata, listener);
					},
					(error: Error) => {
						// A call that has not started reports no status, so it would never end.
						start(metadata, listener);
						call.cancelWithStatus(status.UNAUTHENTICATED, error.message);
					},
				);
			},
		});
		return call;
	};
}
