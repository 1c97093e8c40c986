import { t } from '../../base/localize.ts';
import type { Installation } from '../../procedures/installation.ts';
import type { StoredConnection } from './connection-shape.ts';

/** A saved connection to one cluster: paths, never file contents. Passwords and passphrases are stored elsewhere. */
export interface Connection extends StoredConnection, CommandLineFields {
	/** Connects by port-forwards through this API server. Never read from a file: a kubeconfig can start programs. */
	readonly through?: { readonly file?: string | undefined; readonly context?: string };
	/** With `through`: a plan runs etcdctl in the etcd pods instead, and needs no certificate. Never read from a file. */
	readonly usesExec?: boolean;
	/** Of the node on which the endpoints were found. Never read from a file. */
	readonly installation?: Installation;
	/** With `discover`, these client URLs are asked if no endpoint responds. Never read from a file of connections. */
	readonly lastKnown?: {
		readonly clusterId: string;
		readonly urls: readonly string[];
		/** In the order of `urls`. */
		readonly names?: readonly string[];
	};
}

/** From the flags of etcdctl. Never read from a file. */
export interface CommandLineFields {
	/** Suffix of the service in the SRV records. */
	readonly discoverySrvName?: string;
	/** SRV records of endpoints without TLS are ignored. */
	readonly discoversOnlyTls?: boolean;
	/** An endpoint without a scheme uses TLS, also without certificate files. */
	readonly defaultsToTls?: boolean;
	/** Endpoints can be Unix sockets. */
	readonly acceptsSockets?: boolean;
	/** Time limit for a TCP connection, within that of the member. */
	readonly dialTimeoutMs?: number;
}

/** Certificate files for the etcd of a Kubernetes cluster, used over a port-forward. */
export type EtcdFiles = Pick<Connection, 'caFile' | 'certFile' | 'keyFile' | 'serverName'>;

export function isUnlocked(connection: Pick<Connection, 'access'>): boolean {
	return connection.access === 'operations';
}

/** A connection from a workspace cannot allow operations: its author may not be the operator. */
export function asGuest({ access: _, ...connection }: Connection): Connection {
	return connection;
}

/** Default paths of kubeadm on a control-plane node. */
export const kubeadmCertificates = {
	caFile: '/etc/kubernetes/pki/etcd/ca.crt',
	certFile: '/etc/kubernetes/pki/etcd/healthcheck-client.crt',
	keyFile: '/etc/kubernetes/pki/etcd/healthcheck-client.key',
} as const;

/** The file of `unix:PATH`, `unix://PATH` or the same with `unixs`, as etcd's client reads them. */
export function socketOf(endpoint: string): { readonly path: string; readonly isTls: boolean } | undefined {
	const [, tls, path] = /^unix(s?):(?:\/\/)?(.+)$/s.exec(endpoint.trim()) ?? [];
	// `unix:2379` is a host with a port.
	return path === undefined || /^unixs?:\d+$/.test(endpoint.trim()) ? undefined : { path, isTls: tls === 's' };
}

/** Adds a missing scheme (that of the rest of the connection) and port (2379), and lower-cases the scheme. */
export function normalizeEndpoint(text: string, secure: boolean): string {
	if (socketOf(text)) {
		return secure ? text.trim().replace(/^unix:/, 'unixs:') : text.trim();
	}
	const trimmed = text.trim().replace(/(?<!\/)\/+$/, '');
	const withScheme = /^[a-z]+:\/\//i.test(trimmed)
		? trimmed.replace(/^[^/]*/, scheme => scheme.toLowerCase())
		: `${secure ? 'https' : 'http'}://${trimmed}`;
	const hasPort = /:\d+$/.test(withScheme.replace(/^[a-z]+:\/\//i, ''));
	return hasPort ? withScheme : `${withScheme}:2379`;
}

/** Why the text is not a valid endpoint; `undefined` if it is valid. */
export function endpointProblem(text: string): string | undefined {
	const url = URL.parse(normalizeEndpoint(text, true));
	if (!url || url.hostname === '' || !/^https?:$/.test(url.protocol)) {
		return t('"{0}" is not a valid endpoint. Use a URL such as https://10.0.0.1:2379.', text);
	}
	if (url.username !== '' || url.password !== '') {
		return t('Enter the user and password in their own fields, not in the endpoint.');
	}
	return `${url.pathname}${url.search}${url.hash}` === '/' ? undefined : t('An endpoint must not contain a path.');
}

export function isSecure(
	connection: Pick<Connection, 'caFile' | 'certFile' | 'skipVerify' | 'defaultsToTls'>,
): boolean {
	return (
		Boolean(connection.caFile ?? connection.certFile ?? connection.skipVerify) || connection.defaultsToTls === true
	);
}
