import { readPem } from '../net/pem-file.ts';
import type { Access } from '../net/access.ts';
import { discoverByDns, discoverByMemberList } from '../etcd/client/discover.ts';
import { MemberClient, type Budget } from '../etcd/client/member-client.ts';
import {
	endpointProblem,
	isSecure,
	normalizeEndpoint,
	socketOf,
	type Connection,
} from '../etcd/connection/connection.ts';
import { sameUrl } from '../model/members.ts';
import { ExpectedError } from '../base/errors.ts';
import type { ComponentSpec, Endpoint } from '../model/facts.ts';
import { t } from '../base/localize.ts';

export interface Secrets {
	readonly password?: string;
	readonly passphrase?: string;
	readonly token?: string;
}

/** A way through nodes with their own certificates. It replaces the files of the connection. */
export interface NodeSecrets extends Secrets {
	readonly access: Access;
}

export async function accessOf(connection: Connection, secrets: Secrets | NodeSecrets): Promise<Access> {
	if ('access' in secrets) {
		return secrets.access;
	}
	const { through } = connection;
	const dial = through && (await (await import('./members-of-pods.ts')).dialThroughPods(through));
	const [ca, cert, key] = await Promise.all(
		[connection.caFile, connection.certFile, connection.keyFile].map(path => readPem(path)),
	);
	const given = connection.endpoints.map(url => normalizeEndpoint(url, isSecure(connection)));
	const sockets = connection.acceptsSockets ? given.filter(socketOf) : [];
	return {
		...(sockets.length > 0 && { sockets }),
		...(connection.dialTimeoutMs !== undefined && { dialTimeoutMs: connection.dialTimeoutMs }),
		...(secrets.token !== undefined && { token: secrets.token }),
		...(given.some(url => url.startsWith('http:')) && { acceptsPlainHttp: true }),
		...(dial && { dial }),
		...(ca && { ca }),
		...(cert && { cert }),
		...(key && { key }),
		...(secrets.passphrase !== undefined && { passphrase: secrets.passphrase }),
		...(connection.serverName !== undefined && { serverName: connection.serverName }),
		...(connection.skipVerify && { skipVerify: true }),
		...(connection.user !== undefined && { user: connection.user, password: secrets.password ?? '' }),
	};
}

/** Creates clients on demand, one for each endpoint, and closes them together. */
export function clientsOf(access: Access, budget: Budget): { clientOf(url: string): MemberClient; close(): void } {
	const clients = new Map<string, MemberClient>();
	return {
		clientOf(url) {
			const client = clients.get(url) ?? new MemberClient(url, access, budget);
			clients.set(url, client);
			return client;
		},
		close: () => clients.forEach(client => client.close()),
	};
}

export async function endpointsOf(
	connection: Connection,
	budget: Budget,
	clientOf: (url: string) => MemberClient,
): Promise<Endpoint[]> {
	const urls = await givenUrls(connection, budget);
	const { lastKnown } = connection;
	return connection.discover
		? discoverByMemberList(urls, clientOf, budget, lastKnown)
		: urls.map(url => ({ url, source: connection.discoverySrv ? 'discovered' : 'given' }));
}

/** The given endpoints of a connection, or those from DNS, without duplicates. */
export async function givenUrls(connection: Connection, budget: Budget): Promise<string[]> {
	const { discoverySrv: domain, discoverySrvName: name, discoversOnlyTls: isTlsOnly, acceptsSockets } = connection;
	const given = domain ? await discoverByDns({ domain, name, isTlsOnly }, budget) : connection.endpoints;
	const problem = given
		.filter(url => !(acceptsSockets && socketOf(url)))
		.map(endpointProblem)
		.find(each => each !== undefined);
	if (problem !== undefined) {
		throw new ExpectedError(problem);
	}
	const urls = [...new Set(given.map(url => normalizeEndpoint(url, isSecure(connection))))];
	if (urls.length === 0) {
		throw new ExpectedError(t('No endpoints are set.'));
	}
	return urls;
}

/** Throws `ExpectedError` if one is not valid. */
export function givenMetricsUrls({ metricsEndpoints = [], ...connection }: Connection): string[] {
	const urls = metricsEndpoints.map(url => url.trim().replace(/\/metrics\/?$/, ''));
	const problem = urls.map(endpointProblem).find(each => each !== undefined);
	if (problem !== undefined) {
		throw new ExpectedError(t('Invalid metrics endpoint: {0}', problem));
	}
	return [...new Set(urls.map(url => normalizeEndpoint(url, isSecure(connection))))];
}

/**
 * Metrics URLs from the manifest of the member with this client URL. kubeadm's `http://127.0.0.1:2381` is only
 * reachable from the member's own host. Several members can share a host, so the host is not enough.
 */
export function metricsUrls(endpoint: string, manifests: readonly ComponentSpec[]): string[] {
	const hostname = URL.parse(endpoint)?.hostname ?? '';
	const urls = manifests
		.filter(spec => spec.component === 'etcd' && servesClientsAt(spec, endpoint))
		.flatMap(({ flags }) => [flags['listen-metrics-urls'], flags['listen-client-http-urls']])
		.flatMap(urls => urls?.split(',') ?? [])
		.map(url => url.trim().replace(/\/\/(0\.0\.0\.0|\[::\])/, `//${hostname}`));
	return [...new Set(urls)].filter(url => URL.parse(url)?.hostname === hostname);
}

function servesClientsAt({ memberName, flags }: ComponentSpec, endpoint: string): boolean {
	// A file for all members has no client URL.
	const urls = [flags['advertise-client-urls'], flags['listen-client-urls']].flatMap(each => each?.split(',') ?? []);
	return memberName === undefined || urls.some(url => sameUrl(url.trim(), endpoint));
}
