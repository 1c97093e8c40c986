import { entriesOf, fieldAt, itemSites, rootOf, scalarOf, textAt, type Site } from '../analysis/config-tree.ts';
import type { Connection } from '../../etcd/analysis/connection.ts';
import { splitHostPort } from '../../base/formats/names.ts';
import { parseUrl } from '../../base/formats/url.ts';
import type { ParsedFile } from '../parse/parse.ts';
import { rangeOfSite } from '../parse/site-at.ts';

/** Network addresses of the cluster in a file. */
export interface Whereabouts {
	/** Hosts of members and control planes, without loopback. */
	readonly hosts: ReadonlySet<string>;
	/** `host:port` of client URLs. */
	readonly clients: ReadonlySet<string>;
	/** Offset where the editor shows information about the cluster. */
	readonly offset: number;
}

const clientFlags = new Set(['advertise-client-urls', 'listen-client-urls', 'etcd-servers']);
const peerFlags = new Set(['initial-cluster', 'initial-advertise-peer-urls', 'listen-peer-urls']);

/** Undefined if the file does not describe a cluster. */
export function whereaboutsOf(file: ParsedFile): Whereabouts | undefined {
	const flags = file.descriptions.flatMap(({ settings }) => settings);
	const urlsOf = (names: ReadonlySet<string>) =>
		flags.filter(({ flag }) => names.has(flag)).flatMap(({ value = '' }) => value.split(',').map(urlOf));
	const roots = file.configs.filter(({ kind }) => !/^(?:other\/|empty$)/.test(kind)).map(rootOf);
	const external = roots.flatMap(root => textsOf(fieldAt(root, 'etcd', 'external', 'endpoints')).map(urlOf));
	const clients = [...urlsOf(clientFlags), ...external].filter(url => url !== undefined);
	const all = [...clients, ...urlsOf(peerFlags).filter(url => url !== undefined)];
	const hosts = new Set([...all.map(({ hostname }) => hostname), ...roots.flatMap(hostsOf)].filter(isOutside));
	const first = roots.find(root => entriesOf(root).length > 0);
	const range = first && rangeOfSite(file, entriesOf(first)[0] ?? first, 'key');
	return range && (hosts.size > 0 || clients.length > 0)
		? { hosts, clients: new Set(clients.map(({ host }) => host)), offset: range.start }
		: undefined;
}

/** Whether a saved connection is for that cluster: by client address, otherwise by host. */
export function isConnectionTo({ hosts, clients }: Whereabouts, { endpoints }: Pick<Connection, 'endpoints'>): boolean {
	return endpoints
		.map(endpoint => urlOf(/:\/\//.test(endpoint) ? endpoint : `https://${endpoint}`))
		.some(url => url !== undefined && (clients.has(url.host) || hosts.has(url.hostname)));
}

/** Also parses `m0=https://10.0.0.1:2380`. */
function urlOf(text: string) {
	return parseUrl(text.trim().replace(/^[\w.-]+=(?=https?:)/, ''));
}

function hostsOf(root: Site): string[] {
	const endpoint = textAt(root, 'controlPlaneEndpoint');
	return [
		textAt(root, 'localAPIEndpoint', 'advertiseAddress'),
		textAt(root, 'controlPlane', 'localAPIEndpoint', 'advertiseAddress'),
		endpoint === undefined ? undefined : (splitHostPort(endpoint)?.host ?? endpoint),
	].filter(host => host !== undefined);
}

function textsOf(list: Site | undefined): string[] {
	return list ? itemSites(list).flatMap(item => scalarOf(item)?.text ?? []) : [];
}

function isOutside(host: string): boolean {
	return host !== '' && !/^(?:localhost|127\..*|::1|0\.0\.0\.0|::)$/.test(host);
}
