import { createServer, request, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Network } from './namespaces.ts';

/** What a proxy does wrong. Without any of these, it passes everything on at once. */
export interface ProxyFaults {
	/** Holds a response until it is complete, like `proxy_buffering` of nginx. */
	isBuffering?: boolean;
	/** Resets each stream after this time, like the route timeout of Envoy. */
	cutsAfterMs?: number;
	/** Like `client_max_body_size` of nginx. */
	maxBodyBytes?: number;
	/** The ID of a member whose streams stay open, but carry no data to it. */
	deafMember?: string;
}

const firstPort = 23_800;

export const proxiedPeerUrl = (index: number, network: Network) => `http://${network.gateway}:${firstPort + index}`;

/** A double for nginx or Envoy in front of each peer port: the tests have neither. */
export class PeerProxies {
	#faults: (index: number) => ProxyFaults = () => ({});
	readonly #servers: Server[];

	constructor(network: Network, size: number) {
		this.#servers = Array.from({ length: size }, (_, index) =>
			createServer((near, response) => this.#pass(near, response, network.address(index), this.#faults(index))).listen(
				firstPort + index,
				network.gateway,
			),
		);
	}

	/** Like a reload of the configuration, which ends all connections. */
	configure(faults: (index: number) => ProxyFaults): void {
		this.#faults = faults;
		this.#servers.forEach(server => server.closeAllConnections());
	}

	close(): void {
		this.#servers.forEach(server => server.close().closeAllConnections());
	}

	#pass(near: IncomingMessage, response: ServerResponse, host: string, faults: ProxyFaults): void {
		const { method, url: path, headers } = near;
		const isStream = path?.startsWith('/raft/stream/') === true;
		const far = request({ host, port: 2380, method, path, headers }, answer => {
			answer.on('error', () => response.destroy());
			if (isStream && faults.isBuffering) {
				return void answer.resume();
			}
			response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
			if (isStream && headers['x-server-from'] === faults.deafMember) {
				return void answer.resume();
			}
			answer.pipe(response);
			if (isStream && faults.cutsAfterMs) {
				setTimeout(() => response.destroy(), faults.cutsAfterMs).unref();
			}
		});
		far.on('error', () => response.destroy());
		response.on('close', () => response.writableFinished || far.destroy());
		let bodyBytes = 0;
		near.on('data', chunk => {
			bodyBytes += chunk.length;
			if (bodyBytes > (faults.maxBodyBytes ?? Infinity)) response.destroy();
		});
		near.on('error', () => far.destroy()).pipe(far);
	}
}
