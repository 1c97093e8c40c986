import { isHttp, isLoopback, isUnspecified } from '../base/hosts.ts';
import type { SshHost } from '../net/ssh/ssh-host.ts';
import type { Plan } from './plan.ts';

/**
 * Every name under which a plan knows its cluster. No single one is always available: a renewal cannot ask etcd for its ID,
 * and an API server does not show it. Two plans that share a name are for the same cluster.
 */
export function lockNames({ cluster, restoredId, hosts = [] }: Plan): string[] {
	const createdAt = cluster.identity?.createdAt ?? cluster.createdAt;
	const names = [
		// Unchanged, because earlier versions lock only this name.
		cluster.id,
		...(cluster.otherIds ?? []),
		...(restoredId === undefined ? [] : [restoredId]),
		...(createdAt === undefined ? [] : [`created-${createdAt}`]),
		...(cluster.urls ?? []).filter(isClusterWide).map(addressName),
		...hosts.map(hostName),
	];
	return [...new Set(names)];
}

/** Unrelated clusters have the same loopback and wildcard addresses. */
function isClusterWide(url: string): boolean {
	return isHttp(url) && !isLoopback(url) && !isUnspecified(url);
}

/** With the path, which distinguishes the clusters behind one proxy. */
function addressName(url: string): string {
	const { host, pathname } = new URL(url);
	return `address-${host}${pathname.replace(/(?<!\/)\/+$/, '')}`;
}

/** With the ssh configuration, because two files can give one alias to different hosts. */
function hostName({ destination, port = 22, configFile }: SshHost): string {
	return ['host', destination, port, ...(configFile === undefined ? [] : [configFile])].join('-');
}
