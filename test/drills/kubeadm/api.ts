/** Requests to the API servers of a lab, with the HTTPS of Node. A process for each would take the CPU that the nodes need. */
import { readFileSync } from 'node:fs';
import { request, type RequestOptions } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Host } from '../drill.ts';

export interface Request {
	/** Default: POST with a body, else GET. */
	readonly method?: string;
	readonly body?: object;
	/** Default: the endpoint of the cluster. */
	readonly at?: Host;
	/** Default: `super-admin`, whom no role can lock out. */
	readonly as?: 'super-admin' | 'admin' | { readonly token: string };
}

/** `dir` has the sockets of `relay.ts`, the CA and the certificates. Fails unless the API server answers with success. */
export function sendRequest(dir: string, endpoint: string, path: string, given: Request = {}): Promise<string> {
	const { body, method = body ? 'POST' : 'GET', at, as = 'super-admin' } = given;
	const host = at?.address ?? endpoint;
	const pair = typeof as === 'string' ? readFileSync(join(dir, `${as}.pem`)) : undefined;
	const headers = {
		'Content-Type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
		...(typeof as !== 'string' && { Authorization: `Bearer ${as.token}` }),
	};
	const options: RequestOptions = {
		...{ socketPath: join(dir, host), host, path, method, headers, signal: AbortSignal.timeout(5000) },
		// A connection that is kept would not see a new certificate or a closed port.
		...{ agent: false, ca: readFileSync(join(dir, 'ca.crt')), cert: pair, key: pair },
	};
	return new Promise((resolve, reject) => {
		const sent = request(options, response => {
			const { statusCode = 0 } = response;
			const refuse = (answer: string) => reject(new Error(`${method} ${path}: ${statusCode} ${answer}`));
			text(response).then(statusCode < 300 ? resolve : refuse, reject);
		});
		sent.on('error', reject).end(body && JSON.stringify(body));
	});
}
